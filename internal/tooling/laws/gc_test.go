package laws_test

import _ "paxon/internal/harness/lazygc"
