package chain_test

import _ "paxon/internal/harness/lazygc"
