package explore_test

import _ "paxon/internal/harness/lazygc"
