package main

import _ "paxon/internal/harness/lazygc"
