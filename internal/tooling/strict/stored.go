package strict

import (
	"fmt"

	"paxon/process"
)

// LateStored is the text of the panic for a call of Stored after the first iteration of the event loop. From
// then on, the Put of any part may have caused an fsync, after which a real process panics too.
func LateStored(p process.ID) string {
	return fmt.Sprintf("%v calls Stored after its start, which a real process refuses: "+
		"read all records in the constructor, and keep them in fields", p)
}
