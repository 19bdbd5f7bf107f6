package stream_test

import _ "paxon/internal/harness/lazygc"
