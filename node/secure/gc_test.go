package secure_test

import _ "paxon/internal/harness/lazygc"
