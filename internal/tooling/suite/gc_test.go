package suite_test

import _ "paxon/internal/harness/lazygc"
