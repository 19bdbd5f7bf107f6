package host_test

import _ "paxon/internal/harness/lazygc"
