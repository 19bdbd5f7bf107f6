package tables

import _ "paxon/internal/harness/lazygc"
