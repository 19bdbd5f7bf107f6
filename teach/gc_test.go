package teach_test

import _ "paxon/internal/harness/lazygc"
