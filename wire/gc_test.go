package wire_test

import _ "paxon/internal/harness/lazygc"
