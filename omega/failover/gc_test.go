package failover_test

import _ "paxon/internal/harness/lazygc"
