package redis_test

import _ "paxon/internal/harness/lazygc"
