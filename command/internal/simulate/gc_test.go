package simulate_test

import _ "paxon/internal/harness/lazygc"
