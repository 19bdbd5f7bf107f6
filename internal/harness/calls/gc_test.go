package calls_test

import _ "paxon/internal/harness/lazygc"
