package omegatest_test

import _ "paxon/internal/harness/lazygc"
