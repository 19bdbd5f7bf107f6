package host

import (
	"slices"

	"paxon/node/link"
)

// A feature is a word by which a build tells its peers what it can do: see link.Config.Features. The last
// release has all of these. It asks its peers for them, so a process must keep announcing them.
const (
	FeatureMembers    = "members"    // It knows configurations.
	FeatureLabels     = "labels"     // It reads members.LabelledFormat.
	FeatureFailover   = "failover"   // It has package omega/failover.
	FeatureProbes     = "probes"     // It answers the probes of package retransmit.
	FeatureStreams    = "streams"    // Its Registers can serve streams.
	FeatureHeartbeats = "heartbeats" // Its Registers send heartbeats.
	FeatureCharter    = "charter"    // It answers the offer of a charter.
	FeatureFullTable  = "full-table" // It knows the second rule for a full table of clients.
	featureInquiries  = "inquiries"  // It answers the questions of package inquiry.
)

// requireReleasedFeatures makes the links also require those of their own features that the last release has.
// The code takes them for granted.
func requireReleasedFeatures(c *link.Config) {
	released := []string{
		FeatureMembers, FeatureLabels, FeatureFailover, FeatureProbes, FeatureStreams, FeatureHeartbeats,
		FeatureCharter, FeatureFullTable, featureInquiries,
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
