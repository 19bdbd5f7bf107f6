// Package takeover checks that failover is quick. Its scripts run a variant in the simulator with the default
// options of real processes. One client at a follower sends one request after the other. The leader fails,
// and nothing else does.
//
//	FO3 Quick takeover   no request waits for more than a fifth of Omega.Timeout
//
// The property does not hold for a lease that lasts longer, unless its holder resigns.
package takeover
