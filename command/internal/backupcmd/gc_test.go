package backupcmd

import _ "paxon/internal/harness/lazygc"
