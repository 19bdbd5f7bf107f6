// Package preferred is an example of a leader election of your own. The first process of a list that is up
// leads, such as one near the clients.
//
//	Implements   leader.Leader
//	Uses         omega.Part: that of the variant, for what the heartbeats carry; seasons.Host.Suspects
//
// Properties: WL1 of package leader.
//
// Assumptions: those of package omega. And no process crashes and recovers for ever, so the season cannot be
// combined with Spring.
package preferred
