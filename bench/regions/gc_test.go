package regions

import _ "paxon/internal/harness/lazygc"
