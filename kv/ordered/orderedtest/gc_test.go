package orderedtest_test

import _ "paxon/internal/harness/lazygc"
