package cheap_test

import _ "paxon/internal/harness/lazygc"
