package brokenregister_test

import _ "paxon/internal/harness/lazygc"
