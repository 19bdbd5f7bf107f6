package node_test

import _ "paxon/internal/harness/lazygc"
