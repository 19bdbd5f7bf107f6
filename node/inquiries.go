package node

import (
	"cmp"
	"context"
	"slices"
	"time"

	"paxon/internal/build"
	"paxon/internal/inquiry"
	"paxon/internal/text"
	"paxon/process"
)

// compared are the settings that should be the same at all processes, and that no greeting compares.
type compared struct {
	Timeouts       Timeouts      `yaml:"timeouts"`
	Limits         Limits        `yaml:"limits"`
	RetainBytes    int64         `yaml:"retainBytes"`
	AbsentBytes    int64         `yaml:"absentBytes"`
	ReplaceAfter   time.Duration `yaml:"replaceAfter"`
	Fsync          bool          `yaml:"fsync"`
	AutoInit       bool          `yaml:"autoInit"`
	TrustedNetwork []string      `yaml:"trustedNetwork"`
}

// describeToPeers sets what the process answers when a peer asks for its status.
func (r *running) describeToPeers(k kind, c Config) {
	desk := r.services.Inquiries
	all := compared{
		RetainBytes: c.RetainBytes, AbsentBytes: c.AbsentBytes, Fsync: !c.Storage.Unforced,
		ReplaceAfter: cmp.Or(c.ReplaceAfter, defaultReplaceAfter), AutoInit: c.AutoInit,
		TrustedNetwork: slices.Sorted(slices.Values(c.TrustedNetwork)),
	}
	all.Timeouts, all.Limits = k.timing()
	desk.Compare(all)
	desk.Secure(r.files)
	desk.DescribeBy(func(ctx context.Context) (any, error) { return r.describe(ctx, k, c.Cluster) })
}

// summary is the status that a process without an API tells its peers. It has some fields of /v1/status.
type summary struct {
	Process   process.ID        `json:"process"`
	Cluster   string            `json:"cluster"`
	Version   string            `json:"version"`
	Uptime    float64           `json:"uptime"`
	Ready     bool              `json:"ready"`
	Problem   string            `json:"problem,omitempty"`
	Warnings  map[string]string `json:"warnings,omitempty"`
	Leader    process.ID        `json:"leader"`
	NextBatch uint64            `json:"nextBatch"`
	NoHistory bool              `json:"noHistory,omitempty"`
	Pending   int               `json:"pending"`
	Storage   struct {
		Bytes int64 `json:"bytes"`
	} `json:"storage"`
	inquiry.Profile
}

func (r *running) describe(ctx context.Context, k kind, cluster string) (summary, error) {
	s := summary{
		Process: r.id, Cluster: cluster, Version: build.Short(), Uptime: time.Since(r.begun).Seconds(),
		Warnings: r.services.Warnings.All(), Profile: r.services.Inquiries.Profile(),
	}
	s.Storage.Bytes = r.host.Storage.Stats().Bytes
	if err := k.summarize(ctx, &s); err != nil {
		return s, err
	}
	if err := k.Ready(ctx); err != nil {
		s.Problem = text.Brief(err.Error())
	}
	s.Ready = s.Problem == ""
	return s, r.Err()
}

func (n *Node) summarize(ctx context.Context, into *summary) error {
	s, err := n.Status(ctx)
	into.Leader, into.NextBatch, into.Pending = s.Leader, uint64(s.NextBatch), s.Pending
	into.NoHistory = !n.KeepsHistory()
	return err
}

func (*Registers) summarize(context.Context, *summary) error { return nil }

func (n *Node) timing() (Timeouts, Limits) { return n.config.timing() }

//nolint:unparam // The interface kind asks for limits, which registers lack.
func (r *Registers) timing() (Timeouts, Limits) { return r.config.EffectiveTimeouts(), Limits{} }
