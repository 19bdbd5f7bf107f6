package sim_test

import _ "paxon/internal/harness/lazygc"
