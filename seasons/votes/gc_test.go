package votes_test

import _ "paxon/internal/harness/lazygc"
