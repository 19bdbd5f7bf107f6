package grant_test

import _ "paxon/internal/harness/lazygc"
