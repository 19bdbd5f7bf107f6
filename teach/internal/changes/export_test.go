package changes

import (
	"paxon/internal/killboard/brokencaspaxos"
	"paxon/sim"
)

// OfGallery is the subject of any part of the gallery, also of one that the page lacks.
func OfGallery(part brokencaspaxos.Part) sim.Subject {
	return subjectOf(Name+"/"+part.Name, part.Over, 0)
}
