package tobtest_test

import _ "paxon/internal/harness/lazygc"
