package slots_test

import _ "paxon/internal/harness/lazygc"
