package registertest_test

import _ "paxon/internal/harness/lazygc"
