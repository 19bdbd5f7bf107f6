package stories_test

import _ "paxon/internal/harness/lazygc"
