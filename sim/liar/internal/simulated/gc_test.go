package simulated_test

import _ "paxon/internal/harness/lazygc"
