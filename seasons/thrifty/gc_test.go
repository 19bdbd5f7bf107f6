package thrifty_test

import _ "paxon/internal/harness/lazygc"
