package secretcmd

import _ "paxon/internal/harness/lazygc"
