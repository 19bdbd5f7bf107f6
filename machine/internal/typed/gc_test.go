package typed_test

import _ "paxon/internal/harness/lazygc"
