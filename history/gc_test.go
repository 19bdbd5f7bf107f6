package history_test

import _ "paxon/internal/harness/lazygc"
