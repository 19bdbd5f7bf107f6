package consensustest_test

import _ "paxon/internal/harness/lazygc"
