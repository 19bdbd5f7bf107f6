package costs_test

import _ "paxon/internal/harness/lazygc"
