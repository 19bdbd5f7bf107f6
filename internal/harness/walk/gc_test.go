package walk_test

import _ "paxon/internal/harness/lazygc"
