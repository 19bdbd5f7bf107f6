package backup_test

import _ "paxon/internal/harness/lazygc"
