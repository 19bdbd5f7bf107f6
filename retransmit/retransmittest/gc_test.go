package retransmittest_test

import _ "paxon/internal/harness/lazygc"
