package told_test

import _ "paxon/internal/harness/lazygc"
