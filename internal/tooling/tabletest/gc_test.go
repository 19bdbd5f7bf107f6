package tabletest_test

import _ "paxon/internal/harness/lazygc"
