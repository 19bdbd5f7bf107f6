package changes_test

import _ "paxon/internal/harness/lazygc"
