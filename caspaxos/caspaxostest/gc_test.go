package caspaxostest_test

import _ "paxon/internal/harness/lazygc"
