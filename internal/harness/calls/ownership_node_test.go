package calls_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/backup"
	"paxon/node/link"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
	"paxon/tob/frame"
)

// cluster is the part that all scenes in virtual time share.
type cluster struct {
	*nodetest.Cluster
	t   *testing.T
	ctx context.Context
}

func newCluster(t *testing.T, config nodetest.Config) cluster {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	c := cluster{nodetest.New(t, config), t, ctx}
	for _, from := range c.Processes() {
		for _, to := range c.Processes() {
			if from != to { // Without a delay, two leaders could abort each other while no time passes.
				c.Delay(from, to, time.Millisecond)
			}
		}
	}
	return c
}

// briefly returns a context that ends while an event loop is held.
func (c cluster) briefly() context.Context {
	ctx, cancel := context.WithTimeout(c.ctx, time.Millisecond)
	c.t.Cleanup(cancel)
	return ctx
}

// whileHeld runs a function while a callback blocks an event loop. So the loop gets the requests of the
// function only after that has overwritten their arguments.
func whileHeld(post func(callback func()), during func()) {
	held, released := make(chan struct{}), make(chan struct{})
	defer close(released)
	go post(func() {
		close(held)
		<-released
	})
	<-held
	during()
}

// text is the content of each payload, command and value that a trial gives away.
const text = "mine"

// nodes is a cluster of total order broadcast. The trials call p1.
type nodes struct {
	cluster
	n     *node.Node
	given node.Config // What p1 was opened with.
}

func (s *nodes) view() any {
	s.settle()
	var all []any
	for _, id := range s.Running() {
		n := s.Node(id)
		batches, err := n.Batches(1)
		if _, hasRole := errors.AsType[*node.NotLearnerError](err); !hasRole {
			require.NoError(s.t, err)
		}
		all = append(all, n.Config(), must(n.Configuration(s.ctx)), n.Members(), batches)
	}
	return all
}

func (s *nodes) serve() { s.AwaitDelivered(s.Broadcast(1, []byte(text))) }

func (s *nodes) hold(during func()) { whileHeld(func(callback func()) { s.n.Post(callback) }, during) }

// sends overwrites a message after a call that has not seen its delivery, and expects it unchanged at p2.
func (s *nodes) sends(send func(m tob.Broadcast, signature process.Signature)) any {
	m := tob.Broadcast{Client: must(s.n.NewClient(s.ctx)), Sequence: 1, Payload: []byte(text)}
	var signature process.Signature
	if signer := s.n.Signer(); signer != nil {
		signature = signer.Sign(frame.Statement(m))
	}
	_, next := s.n.Bounds()
	s.hold(func() {
		send(m, signature)
		overwrite(m, signature)
	})
	d := s.first(2, next)
	require.Equal(s.t, text, string(d.Payload))
	s.AwaitDelivered(d.Position)
	return nil
}

// first returns the first delivery of a process from an instance on.
func (s *nodes) first(id process.ID, from register.Instance) (d node.Delivery) {
	for d, err := range s.Node(id).Deliveries(s.ctx, tob.Position{Instance: from}) {
		return must(d, err)
	}
	return d
}

// addingASpare returns an edit that waits for a process that does not run.
func (s *nodes) addingASpare() node.Edit {
	spare := process.ID(4 + len(must(s.n.Configuration(s.ctx)).Retired))
	addresses := map[process.ID]string{spare: nodetest.Address(spare)}
	return node.Edit{Add: []process.ID{spare}, Addresses: addresses}
}

func (s *nodes) timesOut(_ any, err error) { require.ErrorIs(s.t, err, context.DeadlineExceeded) }

// settle lets all processes deliver what is decided. No real time passes.
func (cluster) settle() { <-time.After(time.Second) }

func ignore(tob.Outcome)              {}
func ignoreAll(int, int, tob.Outcome) {}

// nodeTrial is a call, and the cluster that it needs.
type nodeTrial struct {
	config nodetest.Config
	call   func(s *nodes) any
}

var (
	withSpares = nodetest.Config{Spares: 2}
	withLiars  = nodetest.Config{Variant: "byzantine+fall"}
	// In this variant only p4 has the deliveries.
	withRoles = nodetest.Config{Processes: 4, Variant: "roles=c.p.a.l"}
)

var nodeTrials = map[string]nodeTrial{
	"node.Node.Config":        {call: func(s *nodes) any { return s.n.Config() }},
	"node.Node.Directories":   {call: func(s *nodes) any { return s.n.Directories() }},
	"node.Config.Peers":       {call: func(s *nodes) any { return take(&s.given) }},
	"node.Node.Configuration": {call: func(s *nodes) any { return must(s.n.Configuration(s.ctx)) }},
	"node.Node.Members":       {call: func(s *nodes) any { return s.n.Members() }},
	"node.Node.Status":        {call: func(s *nodes) any { return must(s.n.Status(s.ctx)) }},
	"node.Node.Vitals":        {call: func(s *nodes) any { return s.n.Vitals() }},
	"node.Node.Addr":          {call: func(s *nodes) any { return s.n.Addr() }, config: withTCPAddress},
	"node.Node.PeerLinks": {call: func(s *nodes) any {
		peers, _ := s.n.PeerLinks()
		return peers
	}},
	"node.Node.AwaitMembers": {call: func(s *nodes) (seen any) {
		require.NoError(s.t, s.n.AwaitMembers(s.ctx, func(all []node.Member) bool {
			seen = all
			return true
		}))
		return seen
	}},

	"node.Node.Batches":    {call: func(s *nodes) any { return must(s.n.Batches(1)) }},
	"node.Node.Deliveries": {call: func(s *nodes) any { return s.first(1, 1) }},
	"node.Cursor.Next":     {call: func(s *nodes) any { return must(s.n.Cursor(tob.Position{}).Next()) }},
	"node.Node.CopyBatches": {call: func(s *nodes) any {
		batches, _, err := s.n.CopyBatches(make([][]byte, 0, 4), make([]byte, 256), 1, 0)
		return must(batches, err)
	}},

	"node.Node.Broadcast": {call: func(s *nodes) any {
		return s.sends(func(m tob.Broadcast, _ process.Signature) {
			s.timesOut(s.n.Broadcast(s.briefly(), m.Payload))
		})
	}},
	"node.Node.BroadcastAs": {call: func(s *nodes) any {
		return s.sends(func(m tob.Broadcast, _ process.Signature) {
			s.timesOut(s.n.BroadcastAs(s.briefly(), m))
		})
	}},
	"node.Node.BroadcastSigned": {config: withLiars, call: func(s *nodes) any {
		return s.sends(func(m tob.Broadcast, signature process.Signature) {
			s.timesOut(s.n.BroadcastSigned(s.briefly(), m, signature))
		})
	}},
	"node.Node.Submit": {call: func(s *nodes) any {
		return s.sends(func(m tob.Broadcast, _ process.Signature) {
			require.NoError(s.t, s.n.Submit(s.ctx, m, ignore))
		})
	}},
	"node.Node.SubmitSigned": {config: withLiars, call: func(s *nodes) any {
		return s.sends(func(m tob.Broadcast, signature process.Signature) {
			require.NoError(s.t, s.n.SubmitSigned(s.ctx, m, signature, ignore))
		})
	}},
	"node.Node.SubmitAll": {call: func(s *nodes) any {
		return s.sends(func(m tob.Broadcast, _ process.Signature) {
			payloads := [][]byte{m.Payload}
			must(s.n.SubmitAll(s.ctx, payloads, ignoreAll))
			clear(payloads)
		})
	}},
	"node.Node.SubmitAllAs": {call: func(s *nodes) any {
		return s.sends(func(m tob.Broadcast, _ process.Signature) {
			payloads := [][]byte{m.Payload}
			must(s.n.SubmitAllAs(s.ctx, m.Client, m.Sequence, payloads, ignoreAll))
			clear(payloads)
		})
	}},

	"node.Node.Edit": {config: withSpares, call: func(s *nodes) any {
		add := s.addingASpare()
		spare := add.Add[0]
		waiting, cancel := context.WithTimeout(s.ctx, time.Second)
		defer cancel()
		s.timesOut(s.n.Edit(waiting, add))
		overwrite(add)
		c := must(s.n.Configuration(s.ctx))
		require.Contains(s.t, c.Target, spare)
		require.Equal(s.t, nodetest.Address(spare), c.Home(spare).Address)
		defer s.settle()
		return must(s.n.Edit(s.ctx, node.Edit{Cancel: true}))
	}},
	"node.Node.Admit": {config: withLiars, call: func(s *nodes) any {
		terms, err := s.n.Admit(s.ctx, node.Applicant{})
		require.NotEmpty(s.t, terms.Chain)
		return []any{terms, err}
	}},
	"node.Joining.Ask": {call: func(s *nodes) any {
		var asked []string
		joiner := node.Config{Dir: "joiner", JoinAs: "joiner:1", Name: "joiner", Meta: text, Log: "fatal"}
		joiner.Storage.FS = vfs.NewMem()
		joiner.Joining.Ask = func(ctx context.Context, a node.Applicant) (node.Ticket, error) {
			defer overwrite(a)
			if a.Claim == "" {
				return s.n.Admit(ctx, a)
			}
			asked = append(asked, string(a.Meta))
			if len(asked) == 1 {
				return node.Ticket{}, errors.New("ask again")
			}
			return node.Ticket{}, &node.ConfigError{}
		}
		_, err := joiner.Enroll(s.ctx)
		require.Equal(s.t, []string{text, text}, asked, err)
		return nil
	}},

	"node.UndoneError": {config: withSpares, call: func(s *nodes) any {
		add := s.addingASpare()
		undone := make(chan error)
		go func() {
			_, err := s.n.Edit(s.ctx, add)
			undone <- err
		}()
		s.settle()
		must(s.n.Edit(s.ctx, node.Edit{Cancel: true}))
		err := <-undone
		require.ErrorAs(s.t, err, new(*node.UndoneError))
		s.settle()
		return err
	}},
	"node.NotLearnerError": {config: withRoles, call: func(s *nodes) any {
		cursor := s.n.Cursor(tob.Position{})
		_, ofNext := cursor.Next()
		_, _, ofCopy := s.n.CopyBatches(nil, nil, 1, 0)
		_, ofBackup := s.n.Backup(s.ctx, nil, node.BackupOptions{})
		all := []error{ofNext, ofCopy, ofBackup, cursor.Wait(s.ctx)}
		for _, err := range all {
			require.ErrorAs(s.t, err, new(*node.NotLearnerError))
		}
		return all
	}},

	"node.Node.Damaged": {config: withBadFile, call: func(s *nodes) any {
		for range 8 { // The history then has more than two files.
			s.Broadcast(1, make([]byte, smallSegment/2))
			s.settle()
		}
		_, next := s.n.Bounds()
		for l := range next {
			_, _ = s.n.Batches(l)
		}
		requireOwn(s.t, s.n.Damaged)
		return nil
	}},
	"node.Survivor.Batches": {call: func(s *nodes) any {
		survivor := s.survivor(3)
		defer s.Start(3)
		defer survivor.Close()
		read := func() (all []register.Value) {
			for batch, err := range survivor.Batches(survivor.First) {
				all = append(all, must(batch, err))
			}
			return all
		}
		requireOwn(s.t, read)
		return nil
	}},

	"node.Node.Restores": {call: func(s *nodes) any {
		n := s.restored().Node(1)
		requireOwn(s.t, func() []tob.Restore { return n.Restores() })
		return nil
	}},
	"node.Node.Backup": {call: func(s *nodes) any {
		n := s.restored().Node(1)
		requireOwn(s.t, func() []tob.Restore {
			return must(n.Backup(s.ctx, io.Discard, node.BackupOptions{})).Restores
		})
		return nil
	}},
	"node.Survivor.Backup": {call: func(s *nodes) any {
		survivor := s.restored().survivor(1)
		defer survivor.Close()
		requireOwn(s.t, func() []tob.Restore {
			return must(survivor.Backup(s.ctx, io.Discard)).Restores
		})
		return nil
	}},
	"node.Survivor.Header": {call: func(s *nodes) any {
		survivor := s.restored().survivor(1)
		defer survivor.Close()
		require.Empty(s.t, survivor.Header(backup.Broadcast).Restores, "its only slice")
		return nil
	}},
}

// restored returns a cluster of one process, which has begun on a backup of p1.
func (s *nodes) restored() cluster {
	var file bytes.Buffer
	taken := must(s.n.Backup(s.ctx, &file, node.BackupOptions{}))
	return newCluster(s.t, nodetest.Config{Processes: 1, Open: func(c node.Config) (*node.Node, error) {
		c.Cluster = taken.Name(c.Cluster)
		must(node.Restore(s.ctx, c, &file))
		return node.Open(c)
	}})
}

// survivor stops a process, and opens its directory.
func (c cluster) survivor(id process.ID) *node.Survivor {
	c.Stop(id)
	return must(node.OpenSurvivor(id.String(), storage.Options{FS: c.Files(id)}))
}

// requireOwn overwrites a list, and expects the next one to be as the first was.
func requireOwn[E any](t *testing.T, list func() []E) {
	t.Helper()
	first := list()
	require.NotEmpty(t, first)
	before := describe(first)
	overwrite(first)
	require.Equal(t, before, describe(list()))
}

const smallSegment = 32 << 10

// withBadFile is a process that cannot read the second file of its history.
var withBadFile = nodetest.Config{Processes: 1, Configure: func(_ process.ID, c *node.Config) {
	c.Storage.SegmentBytes = smallSegment
	c.Storage.TailBytes = 1
	c.Options.Limits.CheckpointBatches = 1
	c.Storage.FS = errorfs.Wrap(c.Storage.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFileReadAt && strings.HasSuffix(op.Path, "000002.seg") {
			return errorfs.ErrInjected
		}
		return nil
	}))
}}

// withTCPAddress gives the listeners an address with a slice, as those of the operating system have. It is no
// loopback address, for which Open would resolve the names of the peers.
var withTCPAddress = nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
	c.Network, c.AutoInit = tcpNetwork{c.Network}, true
}}

type tcpNetwork struct{ link.Network }

func (n tcpNetwork) Listen(address string) (net.Listener, error) {
	l, err := n.Network.Listen(address)
	return tcpListener{l, &net.TCPAddr{IP: net.IPv4(0, 0, 0, 0), Port: 1}}, err
}

type tcpListener struct {
	net.Listener
	address net.Addr
}

func (l tcpListener) Addr() net.Addr { return l.address }

func TestANodeSharesNothing(t *testing.T) {
	for name, trial := range nodeTrials {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s, config := &nodes{}, trial.config
				config.Open = func(c node.Config) (*node.Node, error) {
					if c.Process == 1 {
						c.Addresses = map[process.ID]string{2: nodetest.Address(2)}
						c.APITokens = []string{"a token of sufficient length"}
						s.given = c
					}
					return node.Open(c)
				}
				s.cluster = newCluster(t, config)
				s.n = s.Node(1)
				s.serve()
				try(t, s, trial.call)
			})
		})
	}
}

func TestRestoreHistoryCopiesItsBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, nodetest.Config{Processes: 1})
		for i := range 3 {
			c.Broadcast(1, fmt.Append(nil, text, i))
		}
		batches := must(c.Node(1).Batches(1))
		config := c.Node(1).Config()
		config.Storage.FS = vfs.NewMem()
		require.NoError(t, node.RestoreHistory(config, 1, func(yield func(register.Value, error) bool) {
			for _, batch := range batches {
				lent := slices.Clone(batch)
				yield(lent, nil)
				overwrite(lent)
			}
		}))
		survivor := must(node.OpenSurvivor(config.Dir, config.Storage))
		defer survivor.Close()
		var restored []register.Value
		for batch, err := range survivor.Batches(1) {
			restored = append(restored, must(batch, err))
		}
		require.Equal(t, batches, restored)
	})
}
