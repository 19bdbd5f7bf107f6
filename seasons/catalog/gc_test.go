package catalog_test

import _ "paxon/internal/harness/lazygc"
