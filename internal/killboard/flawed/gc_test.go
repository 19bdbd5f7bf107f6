package flawed_test

import _ "paxon/internal/harness/lazygc"
