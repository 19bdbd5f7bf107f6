package bench

import _ "paxon/internal/harness/lazygc"
