package roles_test

import _ "paxon/internal/harness/lazygc"
