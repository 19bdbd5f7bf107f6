package commuting_test

import _ "paxon/internal/harness/lazygc"
