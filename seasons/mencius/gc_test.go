package mencius_test

import _ "paxon/internal/harness/lazygc"
