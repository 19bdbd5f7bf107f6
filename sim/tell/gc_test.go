package tell_test

import _ "paxon/internal/harness/lazygc"
