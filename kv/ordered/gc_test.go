package ordered_test

import _ "paxon/internal/harness/lazygc"
