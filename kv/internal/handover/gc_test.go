package handover_test

import _ "paxon/internal/harness/lazygc"
