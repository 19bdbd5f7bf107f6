package multi_test

import _ "paxon/internal/harness/lazygc"
