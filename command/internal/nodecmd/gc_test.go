package nodecmd

import _ "paxon/internal/harness/lazygc"
