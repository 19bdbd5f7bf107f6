package course

import _ "paxon/internal/harness/lazygc"
