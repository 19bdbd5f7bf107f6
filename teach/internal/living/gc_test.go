package living

import _ "paxon/internal/harness/lazygc"
