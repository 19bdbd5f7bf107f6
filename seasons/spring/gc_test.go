package spring_test

import _ "paxon/internal/harness/lazygc"
