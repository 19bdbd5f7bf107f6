package cluster

import _ "paxon/internal/harness/lazygc"
