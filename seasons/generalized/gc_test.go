package generalized_test

import _ "paxon/internal/harness/lazygc"
