package docs

import _ "paxon/internal/harness/lazygc"
