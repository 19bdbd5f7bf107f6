package machine

import (
	"context"

	"paxon/node/metrics"
)

// Monitor returns a new observer of the replica and its process, for Prometheus and for probes.
// api.ServeMonitor serves it over HTTP.
func (r *Replica[M]) Monitor() *metrics.Monitor { return r.host.Monitor() }

func (h *host) Monitor() *metrics.Monitor {
	if h.notReplica != nil {
		return metrics.OfNode(h.node)
	}
	return metrics.OfReplica(h.node, func(ctx context.Context) (metrics.Replica, error) {
		s, err := h.Status(ctx)
		r := metrics.Replica{
			Applied: s.Applied, Next: s.Next, ImageBytes: s.ImageSize, Written: s.Written, Fetched: s.Fetched,
			NeedsImage: s.NeedsImage, Failed: s.Failed, Stalled: s.Stalled,
			ClockOffset: s.ClockOffset, TimeAhead: s.TimeAhead, DamagedImage: s.DamagedImage,
		}
		if s.Blocked != nil {
			r.Blocked = s.Blocked
		}
		return r, err
	})
}
