package command_test

import _ "paxon/internal/harness/lazygc"
