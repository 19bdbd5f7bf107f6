package untyped_test

import _ "paxon/internal/harness/lazygc"
