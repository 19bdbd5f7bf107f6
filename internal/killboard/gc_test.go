package killboard_test

import _ "paxon/internal/harness/lazygc"
