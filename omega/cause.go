package omega

// Cause is why Ω does not trust a former leader any more.
type Cause uint8

// The causes. Heartbeats carry their numbers.
const (
	// Outranked means that the process could still lead, and another one comes before it. That one has
	// caught up, has restarted less often, costs less or is preferred.
	Outranked Cause = iota
	// Resigned means that the process has given up the leadership, because it is about to stop.
	Resigned
	// Disconnected means that the connection to the process has ended.
	Disconnected
	// Silent means that a quorum got no answer from the process while requests waited.
	Silent
	// TimedOut means that no heartbeat of the process has come for Config.Timeout.
	TimedOut
	// Unfit means that the process cannot lead: no quorum hears it, it lags, its storage hangs, or it is
	// being removed.
	Unfit
)

// Causes is how many causes there are.
const Causes = int(Unfit) + 1

// String is the word for the cause in logs and metrics.
func (c Cause) String() string {
	if int(c) >= Causes {
		return "unknown"
	}
	return [Causes]string{"outranked", "resigned", "disconnected", "silent", "timeout", "unfit"}[c]
}
