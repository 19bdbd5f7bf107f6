package violation_test

import _ "paxon/internal/harness/lazygc"
