package walk

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/backup"
	"paxon/process"
)

// registerRules are the rules of Registers. They also have their own ways to pause, cut, edit and flood.
type registerRules struct{ *operator }

// registerSite is what only a site of Registers has. Its ledger is that of listKey, to which clients append.
type registerSite struct {
	// cold has the acknowledged values of keys that are written once. A deleted key has an empty one.
	cold map[string]string

	newest caspaxos.Configuration // That a process has shown. The site has its members in now.
	goal   []process.ID           // The acceptors that the commands have asked for.
	asked  node.Edit              // The last of these.
	cuts   map[[2]process.ID]bool
}

func newRegisterSite(founders []process.ID, origin *saved) registerSite {
	s := registerSite{cold: map[string]string{}, goal: founders, cuts: map[[2]process.ID]bool{}}
	if origin != nil {
		s.cold = maps.Clone(origin.cold)
	}
	return s
}

func (h *host) keeps() bool { return !h.gone }

// acceptor returns the program of a process of Registers that runs.
func (h *host) acceptor() acceptor { return h.program.(acceptor) }

// host finds a process. One that has never been is gone.
func (s *site) host(id process.ID) *host { return cmp.Or(s.hosts[id], &host{id: id, gone: true}) }

// open starts a process. An emptied one gets another directory.
func (o registerRules) open(c node.RegistersConfig) (*node.Registers, error) {
	h := o.hosts[c.Process]
	c.Preset = node.WAN
	if h.emptied {
		c.Dir = "emptied"
	}
	if o.origin != nil && !h.started && !c.Join {
		restore := func(r *backup.Reader) error { return node.RestoreRegisters(c, r.Items()) }
		if _, err := backup.Read(o.t.Context(), o.origin.reader(), restore); err != nil {
			return nil, fmt.Errorf("the restore: %w", err)
		}
	}
	h.started = true
	r, err := node.OpenRegisters(c)
	if err == nil {
		o.opened(h, acceptor{r, o.operator}, c.Storage.FS)
	}
	return r, err
}

// look also judges OW5. An emptied process may end.
func (o registerRules) look() {
	for _, id := range o.where(func(h *host) bool { return h.able() && !h.emptied }) {
		h := o.hosts[id]
		c, err := h.acceptor().Configuration(o.t.Context())
		demand(Runs, err, "%v has ended", id)
		h.known, h.newcomer, h.hasState = c, false, true
		if c.Epoch > o.newest.Epoch {
			o.newest = c
			o.now.Members = c.Acceptors()
			o.now.Learners = without(c.Members(), c.Acceptors()...)
			o.now.Target = append([]process.ID(nil), c.Target...) // It is nil without a change.
		}
	}
}

func (o registerRules) describe() string {
	var text strings.Builder
	fmt.Fprintf(&text, "the newest configuration is %+v\n", o.newest)
	for _, p := range o.all() {
		fmt.Fprintf(&text, "%v has epoch %d; runs: %t; able: %t; directory: %t\n",
			p.id, p.known.Epoch, p.runs(), p.able(), p.keeps())
		if !p.able() {
			continue
		}
		s, _ := p.acceptor().Status(o.t.Context()) // The failure has the error.
		fmt.Fprintf(&text, "    phase %v; %v\n", s.Phase, o.unready(p))
		for _, id := range s.Configuration.Members() {
			if problem := s.Links.Peers[id].Problem; problem != "" {
				fmt.Fprintf(&text, "    no link to %v: %s\n", id, problem)
			}
		}
	}
	return text.String()
}
