package released_test

import _ "paxon/internal/harness/lazygc"
