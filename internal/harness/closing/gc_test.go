package closing_test

import _ "paxon/internal/harness/lazygc"
