package vertical_test

import _ "paxon/internal/harness/lazygc"
