package fast_test

import _ "paxon/internal/harness/lazygc"
