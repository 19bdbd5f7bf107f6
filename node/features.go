package node

import "slices"

// A feature is a word by which a build tells its peers what it can do: see link.Config.Features. The last
// release has all of these. It asks its peers for them, so a process must keep announcing them.
const (
	featureMembers    = "members"    // It knows configurations.
	featureLabels     = "labels"     // It reads members.LabelledFormat.
	featureFailover   = "failover"   // It has package omega/failover.
	featureProbes     = "probes"     // It answers the probes of package retransmit.
	featureStreams    = "streams"    // Its Registers can serve streams.
	featureHeartbeats = "heartbeats" // Its Registers send heartbeats.
)

// requiredOfPeers returns those of a process's own features that the last release has too. The code takes
// them for granted, so the links refuse a peer that lacks one.
func requiredOfPeers(own []string) []string {
	released := []string{
		featureMembers, featureLabels, featureFailover, featureProbes, featureStreams, featureHeartbeats,
	}
	return slices.DeleteFunc(released, func(feature string) bool { return !slices.Contains(own, feature) })
}
