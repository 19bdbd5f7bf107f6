package image

import _ "paxon/internal/harness/lazygc"
