package backup_test

import (
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// salvaged crashes p2 after a story. It returns the payloads that the process has delivered, and those that
// its directory holds.
func salvaged(t *testing.T, v seasons.Variant, story func(c *nodetest.Cluster)) (delivered, found []string) {
	t.Helper()
	files := vfs.NewCrashableMem()
	configure := func(id process.ID, c *node.Config) {
		c.Variant, c.Composition, c.Options.Limits.Clients = "", &v, 2
		if id == 2 {
			c.Storage.FS = files
			c.Deliver = func(d node.Delivery) { delivered = append(delivered, string(d.Payload)) }
		}
	}
	c := nodetest.New(t, nodetest.Config{Processes: v.Usual(3), Configure: configure})
	c.AwaitLeader() // Among rival leaders, p2 may refuse a WRITE that the others decide.
	story(c)
	synctest.Wait()
	s, err := node.OpenSurvivor("p2", storage.Options{FS: files.CrashClone(vfs.CrashCloneCfg{})})
	require.NoError(t, err)
	defer s.Close()
	require.False(t, s.Registers())
	for batch, err := range s.Batches(s.First) {
		require.NoError(t, err)
		for m := range tob.Unpack(batch) {
			found = append(found, string(m.Payload))
		}
	}
	return delivered, found
}

// proposing is consensus that proposes given values in the first instances.
type proposing struct {
	consensus.Array
	values []register.Value
}

func (p proposing) At(l register.Instance) consensus.Consensus {
	if int(l) > len(p.values) {
		return p.Array.At(l)
	}
	return substituting{p.Array.At(l), p.values[l-1]}
}

type substituting struct {
	consensus.Consensus
	value register.Value
}

func (s substituting) Propose(
	k register.Round, _ register.Value, done func(register.Value, bool, register.Round),
) {
	s.Consensus.Propose(k, s.value, done)
}

// renamed is a composition of the catalog under another name. It decides the given values first.
func renamed(t *testing.T, variant, name string, values ...register.Value) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(variant)
	require.NoError(t, err)
	regular := v.Consensus
	if v.Name = name; values != nil {
		v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
			return proposing{regular(h, r, c), values}
		}
	}
	return v
}

// Three clients enter a table of two. Only the table of a preorder keeps the first one for its next message.
func TestASurvivorTakesNoLayoutFromTheName(t *testing.T) {
	var crowd register.Value
	for i, payload := range []string{"a", "b", "c", "a again"} {
		client := tob.Client{Process: 1, Incarnation: 9, Number: uint64(i % 3), Born: 1}
		crowd = tob.AppendFrame(crowd,
			tob.Broadcast{Client: client, Sequence: uint64(1 + i/3), Payload: []byte(payload)})
	}
	unlisted := renamed(t, "generalized", "unlisted", crowd)
	unlisted.Own = append(unlisted.Own, seasons.OwnPart[note]{
		Name: "notes", Messages: []note{{}}, Records: []process.Record{note{}}, New: newNotes,
	})
	for _, v := range []seasons.Variant{
		renamed(t, "generalized", "mine", crowd), renamed(t, "paxos", "not-generalized", crowd), unlisted,
		renamed(t, "paxos", "caspaxos-like"), renamed(t, "byzantine", "wary"),
	} {
		t.Run(v.Name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				delivered, found := salvaged(t, v, func(c *nodetest.Cluster) { send(c, 2, 3, "m") })
				require.Equal(t, delivered, found)
			})
		})
	}
}

func TestASurvivorGoesOnAfterAValueThatIsNoBatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := renamed(t, "paxos", "paxos", register.Value("junk"))
		_, found := salvaged(t, v, func(c *nodetest.Cluster) { send(c, 2, 2, "m") })
		require.Equal(t, []string{"m0", "m1"}, found)
	})
}

// note is the message and the record of a part that does nothing.
type note struct{ Number uint64 }

type notes struct{}

func newNotes(seasons.Host, retransmit.Net[note]) seasons.Receiver[note] { return notes{} }

func (notes) Receive(process.ID, note) bool { return true }
func (notes) Restarted(process.ID)          {}
