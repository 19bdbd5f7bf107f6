package clientcmd_test

import _ "paxon/internal/harness/lazygc"
