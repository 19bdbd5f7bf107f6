package survey_test

import _ "paxon/internal/harness/lazygc"
