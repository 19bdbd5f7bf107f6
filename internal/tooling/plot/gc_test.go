package plot_test

import _ "paxon/internal/harness/lazygc"
