package changes

import (
	"paxon/caspaxos/caspaxostest/broken"
	"paxon/sim"
)

// OfGallery is the subject of any part of the gallery, also of one that the page lacks.
func OfGallery(part broken.Part) sim.Subject { return subjectOf(Name+"/"+part.Name, part.Over, 0) }
