package disks_test

import _ "paxon/internal/harness/lazygc"
