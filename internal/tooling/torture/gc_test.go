package torture

import _ "paxon/internal/harness/lazygc"
