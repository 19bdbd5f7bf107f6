package comeback_test

import _ "paxon/internal/harness/lazygc"
