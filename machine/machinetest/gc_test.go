package machinetest_test

import _ "paxon/internal/harness/lazygc"
