package envelope

import (
	"paxon/process"
	"paxon/register"
)

// OriginHeader has an Origin as JSON, in each answer with deliveries.
const OriginHeader = "Paxon-Origin"

// Origin is the fields of a status by which a reader tells two clusters of one name apart. It comes with the
// deliveries, because a proxy may hide the status, or take it from another process.
type Origin struct {
	Process     process.ID            `json:"process"`
	Directories map[process.ID]string `json:"directories"`
	// RestoredAt is node.Node.RestoredAt, which no status has.
	RestoredAt register.Instance `json:"restoredAt,omitempty"`
}
