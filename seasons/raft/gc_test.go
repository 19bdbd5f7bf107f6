package raft_test

import _ "paxon/internal/harness/lazygc"
