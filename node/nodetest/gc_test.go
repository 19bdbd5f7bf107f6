package nodetest_test

import _ "paxon/internal/harness/lazygc"
