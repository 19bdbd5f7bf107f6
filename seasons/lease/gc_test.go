package lease_test

import _ "paxon/internal/harness/lazygc"
