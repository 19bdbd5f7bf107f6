package chapters

import _ "paxon/internal/harness/lazygc"
