package caspaxos_test

import _ "paxon/internal/harness/lazygc"
