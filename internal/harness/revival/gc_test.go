package revival_test

import _ "paxon/internal/harness/lazygc"
