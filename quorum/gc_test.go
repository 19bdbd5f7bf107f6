package quorum_test

import _ "paxon/internal/harness/lazygc"
