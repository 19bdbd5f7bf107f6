package client_test

import _ "paxon/internal/harness/lazygc"
