package api

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"paxon/client"
	"paxon/internal/build"
	"paxon/internal/inquiry"
	"paxon/node"
	"paxon/process"
)

// healthTime is how long the event loop of a healthy process may take to answer.
const healthTime = 2 * time.Second

// status is the answer of /v1/status. It has more fields than client.Status, and omits some that are empty.
// The same holds for configuration, peer and storage.
type status struct {
	Process     uint32  `json:"process"`
	Cluster     string  `json:"cluster"`
	Variant     string  `json:"variant"`
	Incarnation uint64  `json:"incarnation"`
	Leader      uint32  `json:"leader"` // 0 if the process knows none.
	Epoch       uint64  `json:"epoch"`  // The leader's incarnation.
	FirstBatch  uint64  `json:"firstBatch"`
	NextBatch   uint64  `json:"nextBatch"`
	Delivered   uint64  `json:"delivered"` // Messages since the start.
	Pending     int     `json:"pending"`
	Clients     int     `json:"clients"` // In the table of clients.
	Healthy     bool    `json:"healthy"`
	HeldBytes   int64   `json:"heldBytes"`  // The part of the history that is kept only for HeldFor.
	HeldFor     uint32  `json:"heldFor"`    // A process that is behind, 0 if there is none.
	LeftBehind  uint64  `json:"leftBehind"` // What the others still have, if this one cannot catch up, or 0.
	Peers       []peer  `json:"peers"`
	Strangers   uint64  `json:"strangers"`         // Connections that sent no valid greeting.
	Refused     uint64  `json:"refused"`           // Greetings of processes that were refused.
	Refusal     string  `json:"refusal,omitempty"` // Why the last of these was refused.
	Storage     storage `json:"storage"`
	Disks       []disk  `json:"disks,omitempty"` // The shared disks.
	Uptime      float64 `json:"uptime"`          // In seconds.

	Version       string            `json:"version"`
	Ready         bool              `json:"ready"`
	Problem       string            `json:"problem,omitempty"`   // Why it is not ready.
	NoHistory     bool              `json:"noHistory,omitempty"` // It does not deliver.
	Configuration configuration     `json:"configuration"`
	Registers     *client.Registers `json:"registers,omitempty"` // For CASPaxos.
	Machine       *machine          `json:"machine,omitempty"`
	Byzantine     *client.Byzantine `json:"byzantine,omitempty"`

	LastChange *client.LeaderChange `json:"lastChange,omitempty"`
	RestsFor   []process.ID         `json:"restsFor,omitempty"` // Voters that catch up.
	Damaged    []string             `json:"damaged,omitempty"`  // Files.
	Warnings   map[string]string    `json:"warnings,omitempty"` // By kind.

	Directories map[process.ID]string `json:"directories,omitempty"`

	// These are only for a client with credentials.
	inquiry.Profile
	Others map[process.ID]json.RawMessage `json:"others,omitempty"` // What each peer says about itself.
}

func byzantineOf(s *node.ByzantineStatus) *client.Byzantine {
	if s == nil {
		return nil
	}
	out := &client.Byzantine{Liars: s.Liars, View: s.View, Evidence: []client.Evidence{}}
	for _, c := range s.Convictions {
		e := c.Evidence
		out.Evidence = append(out.Evidence, client.Evidence{
			Liar: c.Liar, View: e.View, Instance: e.Instance, Proposals: [2]client.Proposal{
				{Digest: []byte(e.First.Digest), Text: c.Texts[0], Signature: e.First.Signature},
				{Digest: []byte(e.Second.Digest), Text: c.Texts[1], Signature: e.Second.Signature},
			},
		})
	}
	return out
}

type configuration struct {
	Epoch       uint64       `json:"epoch"`
	Members     []process.ID `json:"members"`
	Learners    []process.ID `json:"learners,omitempty"`
	Auxiliaries []process.ID `json:"auxiliaries,omitempty"`
	Target      []process.ID `json:"target,omitempty"` // The next members, during a change.
	Leaving     []process.ID `json:"leaving,omitempty"`
}

type machine struct {
	Applied    uint64 `json:"applied"` // The first instance that is not applied.
	ImageBytes int64  `json:"imageBytes"`
	NeedsImage bool   `json:"needsImage"`
	Stalled    bool   `json:"stalled"`
}

type disk struct {
	Path    string  `json:"path"`
	Failure string  `json:"failure,omitempty"`
	Waiting int     `json:"waiting"` // Pending operations.
	Busy    float64 `json:"busy"`    // Seconds since the present operation began.
}

type peer struct {
	ID              uint32  `json:"id"`
	Address         string  `json:"address"`
	Connected       bool    `json:"connected"`
	Problem         string  `json:"problem,omitempty"` // Why it is not connected.
	Version         string  `json:"version,omitempty"`
	Epoch           uint64  `json:"epoch"`
	Next            uint64  `json:"next"`    // Its nextBatch, 0 before its first heartbeat.
	Silence         float64 `json:"silence"` // Seconds since its last heartbeat.
	Kept            int     `json:"kept"`    // Messages that it has not acknowledged.
	Connects        uint64  `json:"connects"`
	PacketsSent     uint64  `json:"packetsSent"`
	BytesSent       uint64  `json:"bytesSent"`
	PacketsReceived uint64  `json:"packetsReceived"`
	BytesReceived   uint64  `json:"bytesReceived"`
	Dropped         uint64  `json:"dropped"` // Packets.
	Unknown         uint64  `json:"unknown"` // Packets of a type that one of the two builds lacks.
	Broken          uint64  `json:"broken"`  // Connections closed because of invalid data.

	Same    client.Interval `json:"same,omitzero"`    // Both processes have delivered the same there.
	Differs client.Interval `json:"differs,omitzero"` // The first in which they have not.
	// OtherConfiguration says that their configurations differ.
	OtherConfiguration bool `json:"otherConfiguration,omitempty"`
}

type storage struct {
	Segments    int    `json:"segments"`
	Bytes       int64  `json:"bytes"`
	Records     int    `json:"records"`
	RecordBytes int64  `json:"recordBytes"`
	Forces      uint64 `json:"forces"`
	Backlog     int    `json:"backlog"` // Bytes that are not durable yet.
}

func (h *handler) status(w http.ResponseWriter, r *http.Request) {
	others, err := h.askPeers(r)
	if err != nil {
		answerError(w, err)
		return
	}
	ctx, cancel := context.WithTimeoutCause(r.Context(), defaultTimeout, errors.New(
		"the event loop does not answer: /metrics has the figures that do not need it"))
	defer cancel()
	out, err := h.ownStatus(ctx, func(err error) error { return h.shownError(r, err) })
	if err != nil {
		answerError(w, err)
		return
	}
	out.Others, out.Warnings = others, h.shownWarnings(r, out.Warnings)
	if h.guard.withheld(r) != "" {
		out.Profile = inquiry.Profile{}
	}
	answer(w, http.StatusOK, out)
}

// ownStatus describes the process. Each error of the monitor passes through shown.
func (h *handler) ownStatus(ctx context.Context, shown func(error) error) (out status, err error) {
	s, err := h.monitor.Status(ctx)
	if err != nil {
		return out, shown(err)
	}
	if s.Node != nil {
		out = statusOf(*s.Node)
	} else {
		out = registersStatusOf(*s.Registers)
	}
	if m := s.Replica; m != nil {
		out.Machine = &machine{uint64(m.Applied), m.ImageBytes, m.NeedsImage, m.Stalled}
	}
	out.Damaged, out.Warnings = s.Damaged(), s.Warnings()
	out.Profile = h.services.Inquiries.Profile()
	out.Version, out.NoHistory, out.Ready = build.Short(), s.NoHistory, true
	if err := h.monitor.Ready(ctx); err != nil {
		out.Ready, out.Problem = false, shown(err).Error()
	}
	return out, nil
}

func statusOf(s node.Status) status {
	c := s.Configuration
	out := status{
		Process: uint32(s.Process), Cluster: s.Cluster, Variant: s.Variant,
		Incarnation: uint64(s.Incarnation), Leader: uint32(s.Leader), Epoch: uint64(s.Epoch),
		FirstBatch: uint64(s.FirstBatch), NextBatch: uint64(s.NextBatch),
		Delivered: s.Delivered, Pending: s.Pending, Clients: s.Clients, Healthy: s.Healthy,
		HeldBytes: s.HeldBytes, HeldFor: uint32(s.HeldFor), LeftBehind: uint64(s.LeftBehind),
		RestsFor: s.RestsFor,
		Peers:    []peer{}, Strangers: s.Links.Strangers, Refused: s.Links.Refused,
		Refusal: s.Links.Refusal, Directories: s.Directories,
		Storage: storage{
			s.Storage.Segments, s.Storage.Bytes, s.Storage.Records, s.Storage.RecordBytes,
			s.Storage.Forces, s.Storage.Backlog,
		},
		Uptime: s.Uptime.Seconds(), Byzantine: byzantineOf(s.Byzantine),
		Configuration: configuration{
			c.Epoch, append([]process.ID{}, c.Members...), c.Learners, c.Auxiliaries, c.Target, c.Leaving,
		},
	}
	if c := s.LastChange; c.Former != 0 {
		out.LastChange = &client.LeaderChange{
			Former: c.Former, Cause: c.Cause.String(), Age: time.Since(c.At).Seconds(),
		}
	}
	for _, d := range s.Disks {
		failure := ""
		if d.Err != nil {
			failure = d.Err.Error()
		}
		out.Disks = append(out.Disks, disk{d.Path, failure, d.Waiting, d.Busy.Seconds()})
	}
	for _, p := range s.Peers {
		out.Peers = append(out.Peers, peer{
			ID: uint32(p.ID), Address: p.Address, Connected: p.Connected, Problem: p.Problem,
			Epoch: uint64(p.Epoch), Next: uint64(p.Next), Kept: p.Kept, Connects: p.Connects,
			PacketsSent: p.PacketsSent, BytesSent: p.BytesSent,
			PacketsReceived: p.PacketsReceived, BytesReceived: p.BytesReceived,
			Dropped: p.Dropped, Unknown: p.Unknown, Broken: p.Broken, Version: p.Version,
			Silence: p.Silence.Seconds(), Same: client.Interval(p.Same), Differs: client.Interval(p.Differs),
			OtherConfiguration: p.OtherConfiguration,
		})
	}
	return out
}

// registersStatusOf leaves the fields of a broadcast at zero.
func registersStatusOf(s node.RegistersStatus) status {
	c := s.Configuration
	shared := node.Status{
		Cluster: s.Cluster, Process: s.Process, Variant: s.Variant(), Incarnation: s.Incarnation,
		Healthy: s.Healthy, Links: s.Links, Storage: s.Storage, Uptime: s.Uptime, Directories: s.Directories,
	}
	for _, id := range c.Members() {
		if id != s.Process {
			shared.Peers = append(shared.Peers, node.Peer{
				ID: id, Address: s.Addresses[id], PeerStats: s.Links.Peers[id], Silence: s.Silent[id],
			})
		}
	}
	out := statusOf(shared)
	out.Registers = &client.Registers{Copies: s.Copies, Proposers: append([]process.ID{}, c.Proposers...)}
	out.Registers.Filling = (*client.Filling)(s.Filling)
	out.Configuration = configuration{
		Epoch: c.Epoch, Members: append([]process.ID{}, c.Acceptors()...), Target: c.Target,
	}
	for _, l := range c.Learners {
		out.Configuration.Learners = append(out.Configuration.Learners, l.Process)
	}
	return out
}

func (h *handler) health(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), healthTime)
	defer cancel()
	// A restart of a process without its directory would lose what it has in memory.
	spared := r.URL.Query().Get("exclude") == "directory"
	if err := h.monitor.Healthy(ctx); err != nil && (!spared || !errors.Is(err, node.ErrDirectoryGone)) {
		answerError(w, h.shownError(r, err))
		return
	}
	_, _ = w.Write([]byte("ok\n"))
}

func (h *handler) ready(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), healthTime)
	defer cancel()
	if err := h.monitor.Ready(ctx); err != nil {
		answerError(w, h.shownError(r, err))
		return
	}
	answer(w, http.StatusOK, struct {
		Status string `json:"status"`
		Leader uint32 `json:"leader,omitempty"`
	}{"ready", uint32(h.monitor.Leader())})
}
