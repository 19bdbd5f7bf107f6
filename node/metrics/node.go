package metrics

import (
	"context"
	"slices"
	"strconv"

	"paxon/internal/hidden"
	"paxon/node"
	"paxon/node/secure"
	"paxon/omega"
	"paxon/process"
)

// OfNode observes a process of total order broadcast.
func OfNode(n *node.Node) *Monitor { return newMonitor(broadcaster{n}, hidden.Get(n)) }

type broadcaster struct{ *node.Node }

func (b broadcaster) status(ctx context.Context) (Status, error) {
	s, err := b.Status(ctx)
	if err != nil {
		return Status{}, err
	}
	return Status{Node: &s, NoHistory: !b.KeepsHistory()}, nil
}

func (b broadcaster) cluster() string { return b.Config().Cluster }

func (b broadcaster) apiTLS() secure.Files { return b.Config().APITLS }

func (b broadcaster) collect(out emitter) {
	leader := b.Leader()
	out.gauge("paxon_leader", "Number of the process that leads, 0 if this one knows none.", float64(leader))
	out.flag("paxon_is_leader", "1 if this process takes itself for the leader.", leader == b.ID())
	out.counter("paxon_leader_changes_total",
		"Leaders that the process has learned of: also the first, and one that it had lost and found again.",
		b.LeaderChanges())
	for c := range omega.Cause(omega.Causes) {
		out.counter("paxon_leaders_replaced_total", "Leaders that another one has followed, by the cause.",
			b.LeadersReplaced(c), "cause", c.String())
	}
}

func collectNode(out emitter, s node.Status) {
	collectIdentity(out, s.Cluster, s.Variant, s.Incarnation)
	c := s.Configuration
	learners := slices.DeleteFunc(slices.Clone(c.Learners), func(p process.ID) bool {
		return slices.Contains(c.Members, p) // It becomes a learner later.
	})
	collectMembers(out, c.Epoch, len(c.Members), len(learners), len(c.Auxiliaries))
	out.counter("paxon_delivered_messages_total", "Messages that the process has delivered.", s.Delivered)
	out.gauge("paxon_pending_messages", "Messages in flight: broadcast at this process, not yet delivered.",
		float64(s.Pending))
	out.gauge("paxon_clients", "Senders in the table of clients.", float64(s.Clients))
	out.gauge("paxon_clients_limit", "Senders that the table remembers.", float64(c.Limits.Clients))
	out.gauge("paxon_first_instance", "Oldest instance in the history.", float64(s.FirstBatch))
	out.gauge("paxon_next_instance", "First instance that is not delivered.", float64(s.NextBatch))
	out.gauge("paxon_held_bytes", "History that is kept only for a peer that is behind.",
		float64(s.HeldBytes))
	out.flag("paxon_left_behind", "1 if the peers have dropped instances that this process lacks.",
		s.LeftBehind > 0)
	for _, p := range s.Peers {
		collectConnected(out, p.ID, p.Connected)
		out.gauge("paxon_peer_unacknowledged_messages", "Messages that are kept to be sent again.",
			float64(p.Kept), "peer", p.ID.String())
		out.gauge("paxon_peer_silence_seconds", "Time since the last heartbeat of the peer.",
			p.Silence.Seconds(), "peer", p.ID.String())
		out.flag("paxon_leader_rests", "1 if this leader slows writes down so that the peer catches up.",
			slices.Contains(s.RestsFor, p.ID), "peer", p.ID.String())
		collectOrder(out, p)
		if p.Next > 0 {
			out.gauge("paxon_peer_lag_instances", "Instances that the peer lacked at its last heartbeat.",
				float64(s.NextBatch-min(p.Next, s.NextBatch)), "peer", p.ID.String())
		}
	}
	collectByzantine(out, s)
	for _, d := range s.Disks {
		// A new disk may have an old path.
		labels := []string{"disk", d.Path, "number", strconv.Itoa(d.Number)}
		out.flag("paxon_shared_disk_failing", "1 if the shared disk fails.", d.Err != nil, labels...)
		out.gauge("paxon_shared_disk_busy_seconds", "Time that the current operation on the disk has taken.",
			d.Busy.Seconds(), labels...)
		out.counter("paxon_shared_disk_fsyncs_total", "Fsyncs that the process has made on the disk.",
			d.Forces, labels...)
		out.seconds("paxon_shared_disk_fsync_seconds_total", "Time that the fsyncs on the disk have taken.",
			d.Forcing, labels...)
		out.gauge("paxon_shared_disk_free_bytes", "Room left on the disk.", float64(d.Free), labels...)
		out.gauge("paxon_shared_disk_size_bytes", "Total room, 0 if unknown.", float64(d.Size), labels...)
		out.gauge("paxon_shared_disk_free_inodes", "Unused inodes.", float64(d.FreeInodes), labels...)
		out.gauge("paxon_shared_disk_inodes", "All inodes, 0 if unknown.", float64(d.Inodes), labels...)
	}
}

func collectOrder(out emitter, p node.Peer) {
	out.gauge("paxon_peer_differs_first_instance",
		"Start of the first interval in which the peer has delivered other messages, 0 if there is none.",
		float64(p.Differs.First), "peer", p.ID.String())
	out.gauge("paxon_peer_differs_last_instance",
		"End of the first interval in which the peer has delivered other messages, 0 if there is none.",
		float64(p.Differs.Last), "peer", p.ID.String())
}

func collectByzantine(out emitter, s node.Status) {
	b := s.Byzantine
	if b == nil {
		return
	}
	out.gauge("paxon_view", "View that the process is in.", float64(b.View))
	out.gauge("paxon_tolerated_liars", "Processes that may lie without harm.", float64(b.Liars))
	for _, p := range s.Peers {
		out.flag("paxon_peer_convicted", "1 if the process has a proof that the peer has lied.",
			slices.ContainsFunc(b.Convictions, func(c node.Conviction) bool { return c.Liar == p.ID }),
			"peer", p.ID.String())
	}
}
