package conformance_test

import _ "paxon/internal/harness/lazygc"
