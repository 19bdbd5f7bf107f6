package served_test

import _ "paxon/internal/harness/lazygc"
