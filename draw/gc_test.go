package draw_test

import _ "paxon/internal/harness/lazygc"
