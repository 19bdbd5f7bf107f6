package imaging_test

import _ "paxon/internal/harness/lazygc"
