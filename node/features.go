package node

import (
	"slices"

	"paxon/node/link"
)

// A feature is a word by which a build tells its peers what it can do: see link.Config.Features. The last
// release has all of these. It asks its peers for them, so a process must keep announcing them.
const (
	featureMembers    = "members"    // It knows configurations.
	featureLabels     = "labels"     // It reads members.LabelledFormat.
	featureFailover   = "failover"   // It has package omega/failover.
	featureProbes     = "probes"     // It answers the probes of package retransmit.
	featureStreams    = "streams"    // Its Registers can serve streams.
	featureHeartbeats = "heartbeats" // Its Registers send heartbeats.
	featureCharter    = "charter"    // It answers the offer of a charter.
	featureFullTable  = "full-table" // It knows the second rule for a full table of clients.
	featureInquiries  = "inquiries"  // It answers the questions of package inquiry.
)

// requireReleasedFeatures makes the links also require those of their own features that the last release has.
// The code takes them for granted.
func requireReleasedFeatures(c *link.Config) {
	released := []string{
		featureMembers, featureLabels, featureFailover, featureProbes, featureStreams, featureHeartbeats,
		featureCharter, featureFullTable, featureInquiries,
	}
	released = slices.DeleteFunc(released, func(f string) bool { return !slices.Contains(c.Features, f) })
	others := c.Require
	c.Require = func() []string {
		if others == nil {
			return released
		}
		return slices.Concat(released, others())
	}
}
