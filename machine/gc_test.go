package machine_test

import _ "paxon/internal/harness/lazygc"
