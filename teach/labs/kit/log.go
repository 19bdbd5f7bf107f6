package kit

import "paxon/teach/labs/internal/logbook"

// Log takes the place of fmt.Printf in a part. The verdict shows the lines of its failing run, each with its
// event and its process. The server of lab 10 prints them. Log changes no run and no grade.
func Log(format string, args ...any) { logbook.Write(format, args...) }
