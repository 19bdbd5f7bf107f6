package flows_test

import _ "paxon/internal/harness/lazygc"
