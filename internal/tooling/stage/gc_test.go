package stage

import _ "paxon/internal/harness/lazygc"
