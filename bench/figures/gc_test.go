package figures

import _ "paxon/internal/harness/lazygc"
