package compositions_test

import _ "paxon/internal/harness/lazygc"
