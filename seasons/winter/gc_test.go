package winter_test

import _ "paxon/internal/harness/lazygc"
