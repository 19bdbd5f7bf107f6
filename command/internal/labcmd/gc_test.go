package labcmd

import _ "paxon/internal/harness/lazygc"
