package setting_test

import _ "paxon/internal/harness/lazygc"
