package epaxos

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// A mistake changes a replica that has just been built.
type mistake func(r *replica)

// broken is a form of the season with a mistake.
func broken(t testing.TB, name string, m mistake) seasons.Variant {
	t.Helper()
	v := compose(t, name)
	own := v.Own[0].(seasons.OwnPart[message])
	sound := own.New
	own.New = func(h seasons.Host, net retransmit.Net[message]) seasons.Receiver[message] {
		receiver := sound(h, net)
		m(seasons.Meet[replica](h))
		return receiver
	}
	v.Own = []seasons.Own{own}
	return v
}

// arrivalOrder executes a cycle in the order in which its commands have arrived.
func arrivalOrder(r *replica) { r.order = func(a, b *command) int { return cmp.Compare(a.key, b.key) } }

// hastyCommit announces a commit on the fast path before it is durable.
func hastyCommit(r *replica) { r.disk = hasty{r.disk, r} }

type hasty struct {
	process.Disk[record]
	r *replica
}

func (d hasty) Put(key uint64, c record, done func()) {
	if c.Phase == isCommitted && c.ID.Owner == d.r.self && d.r.out.Len() == 1 { // No other Put is in flight.
		done()
		done = nil
	}
	d.Disk.Put(key, c, done)
}

// noValidation finds nothing against a command that may have committed on the fast path.
func noValidation(r *replica) { r.out.Net = credulous{r.out.Net} }

type credulous struct{ process.Net[message] }

func (n credulous) Send(to process.ID, m message) {
	if _, is := m.(validated); is {
		m = validated{B: m.about()}
	}
	n.Net.Send(to, m)
}

// oneBallot keeps one ballot for the promise and the vote, as the EPaxos of 2013 does. A replica then reports
// its vote under the last ballot that it has promised before.
func oneBallot(r *replica) { r.out.Net = forgetful{r.out.Net, r} }

type forgetful struct {
	process.Net[message]
	r *replica
}

func (n forgetful) Send(to process.ID, m message) {
	if _, is := m.(recovered); is {
		if c := n.r.commands[m.about().ID]; c != nil {
			c.Voted = c.Promised
		}
	}
	n.Net.Send(to, m)
}

// finds wants the first seed that fails to violate a property.
func finds(t *testing.T, property string, v seasons.Variant, processes int) {
	t.Helper()
	for seed := range uint64(5000) {
		if found := sim.Run(sim.UsualConfig(v, processes), seed, nil).Violation; found != nil {
			require.Equal(t, property, found.Property, "%s, seed %d: %v", v.Name, seed, found)
			return
		}
	}
	t.Errorf("no run of %s violates %s", v.Name, property)
}

func TestRunsFindCyclesInTheOrderOfArrival(t *testing.T) {
	finds(t, sim.StableOrder, broken(t, "epaxos", arrivalOrder), 3)
	finds(t, sim.ConsensusAgreement, broken(t, "epaxos=total", arrivalOrder), 3)
}

func TestRunsFindAHastyCommit(t *testing.T) {
	finds(t, sim.ConsensusAgreement, broken(t, "epaxos=total", hastyCommit), 3)
}
