package yamltree

import _ "paxon/internal/harness/lazygc"
