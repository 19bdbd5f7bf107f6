package leadertest_test

import _ "paxon/internal/harness/lazygc"
