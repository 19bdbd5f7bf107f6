package link_test

import _ "paxon/internal/harness/lazygc"
