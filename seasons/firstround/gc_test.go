package firstround_test

import _ "paxon/internal/harness/lazygc"
