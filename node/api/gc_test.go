package api_test

import _ "paxon/internal/harness/lazygc"
