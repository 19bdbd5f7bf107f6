package metrics

import (
	"github.com/prometheus/client_golang/prometheus"

	"paxon/node"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
)

// This file has the metrics of every kind of process.

func collectIdentity(out emitter, cluster, variant string, incarnation process.Incarnation) {
	out.gauge("paxon_process_info", "Always 1. The labels name the cluster and its variant.", 1,
		"name", cluster, "variant", variant)
	out.gauge("paxon_incarnation", "Number of this start of the process.", float64(incarnation))
}

func collectMembers(out emitter, number uint64, members, learners, auxiliaries int) {
	out.gauge("paxon_configuration_epoch", "Number of the newest configuration that the process knows.",
		float64(number))
	out.gauge("paxon_members", "Processes that vote.", float64(members))
	out.gauge("paxon_learners", "Processes that deliver, and do not vote.", float64(learners))
	out.gauge("paxon_auxiliaries", "Processes that vote only while a member is down.", float64(auxiliaries))
}

func collectSpace(out emitter, s storage.Space) {
	out.gauge("paxon_disk_used_bytes", "Size of all files in the directory of the process.", float64(s.Used))
	if s.Size > 0 {
		out.gauge("paxon_disk_free_bytes", "Room left on the file system of the directory, less the reserve.",
			float64(s.Free))
		out.gauge("paxon_disk_size_bytes", "Size of the file system of the directory.", float64(s.Size))
	}
}

func collectVitals(out emitter, v node.Vitals) {
	out.gauge("paxon_log_bytes", "Bytes in the segments of the log.", float64(v.Storage.Bytes))
	out.gauge("paxon_log_backlog_bytes", "Bytes that wait to be written or fsynced.",
		float64(v.Storage.Backlog))
	out.gauge("paxon_disk_busy_seconds", "Time that the current write or fsync has taken, 0 without one.",
		v.Fsyncs.Busy.Seconds())
	buckets := map[float64]uint64{}
	for _, b := range v.Fsyncs.Buckets {
		buckets[b.Bound.Seconds()] = b.Count
	}
	out <- prometheus.MustNewConstHistogram(
		describe("paxon_fsync_duration_seconds", "Duration of the fsyncs of the log.", nil),
		v.Fsyncs.Count, v.Fsyncs.Sum.Seconds(), buckets)

	out.counter("paxon_logger_dropped_lines_total", "Lines that a blocked or closed logger has lost.",
		v.DroppedLogLines)
	out.counter("paxon_peer_refusals_total", "Connections of other processes that this one has refused.",
		v.Links.Refused)
	out.counter("paxon_strangers_total", "Connections to the port for peers without a valid handshake.",
		v.Links.Strangers)
	for id, p := range v.Links.Peers {
		if p.Connected || !p.Left {
			collectLink(out, id.String(), p)
		}
	}
}

func collectLink(out emitter, peer string, p link.PeerStats) {
	count := func(name, help string, value uint64) { out.counter(name, help, value, "peer", peer) }
	count("paxon_peer_connects_total", "Connections to the peer, the first one included.", p.Connects)
	count("paxon_peer_sent_packets_total", "Packets sent to the peer.", p.PacketsSent)
	count("paxon_peer_sent_bytes_total", "Bytes sent to the peer, snapshots included.", p.BytesSent)
	count("paxon_peer_received_packets_total", "Packets received from the peer.", p.PacketsReceived)
	count("paxon_peer_received_bytes_total", "Bytes from the peer, snapshots included.", p.BytesReceived)
	count("paxon_peer_dropped_packets_total", "Packets for the peer that were not sent.", p.Dropped)
	count("paxon_peer_unknown_packets_total", "Packets of a type that one of the builds lacks.", p.Unknown)
	count("paxon_peer_broken_connections_total", "Connections closed because of invalid data.", p.Broken)
}

// collectConnected is for the peers of the configuration only: the links also know those that have left.
func collectConnected(out emitter, peer process.ID, connected bool) {
	out.flag("paxon_peer_connected", "1 if the process has a connection to the peer.", connected,
		"peer", peer.String())
}
