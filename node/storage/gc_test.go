package storage

import _ "paxon/internal/harness/lazygc"
