package claims_test

import (
	"fmt"
	"hash/maphash"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/claims"
	"paxon/register"
	"paxon/tob"
)

// process is a history with Claims. Its work beside the loop waits for finish.
type process struct {
	*claims.Claims
	first   register.Instance
	batches []register.Value // From instance 1 on.
	damaged register.Instance
	table   map[tob.Client]tob.ClientState
	work    []func()
	read    int // Bytes.
	remote  bool
}

func newProcess() *process {
	p := &process{first: 1, table: map[tob.Client]tob.ClientState{}}
	p.restart()
	return p
}

func (p *process) restart() {
	seed := maphash.MakeSeed()
	p.Claims = claims.New(claims.Host{
		Digest:       func(payload []byte) uint64 { return maphash.Bytes(seed, payload) },
		Last:         func(c tob.Client) tob.ClientState { return p.table[c] },
		KeepsHistory: func() bool { return !p.remote },
		Beside:       func(work, done func()) { p.work = append(p.work, work, done) },
		Read: func(from register.Instance) (batches []register.Value) {
			for l := from; l >= p.first && l < min(from+2, p.next()) && l != p.damaged; l++ {
				batches = append(batches, p.batches[l-1])
				p.read += len(p.batches[l-1])
			}
			return batches
		},
	})
}

func (p *process) next() register.Instance { return register.Instance(len(p.batches) + 1) }

func (p *process) finish() {
	for ; len(p.work) > 0; p.work = p.work[1:] {
		p.work[0]()
	}
}

func payloadOf(c tob.Client, sequence uint64) []byte { return fmt.Append(nil, c, "#", sequence) }

// deliver delivers the next message of each client in one instance, and returns their rows.
func (p *process) deliver(clients ...tob.Client) (rows []tob.ClientState) {
	var batch register.Value
	l := p.next()
	for i, c := range clients {
		sequence := p.table[c].Sequence + 1
		m := tob.Broadcast{Client: c, Sequence: sequence, Payload: payloadOf(c, sequence)}
		batch = tob.AppendFrame(batch, m)
		at := tob.Position{Instance: l, Offset: uint32(i)}
		p.table[c] = tob.ClientState{Client: c, Sequence: sequence, Position: at}
		rows = append(rows, p.table[c])
	}
	p.batches = append(p.batches, batch)
	p.Deliver(l, batch)
	return rows
}

// repeat sends a payload under a used sequence. The broadcast knows only the position of the last one.
func (p *process) repeat(c tob.Client, sequence uint64, payload []byte, done func(tob.Outcome)) {
	o := tob.Outcome{Status: tob.Forgotten}
	if last := p.table[c]; last.Sequence == sequence {
		o = delivered(last.Position)
	}
	p.claim(c, sequence, payload, done)(o)
}

func (p *process) claim(
	c tob.Client, sequence uint64, payload []byte, done func(tob.Outcome),
) func(tob.Outcome) {
	m := tob.Broadcast{Client: c, Sequence: sequence, Payload: payload}
	return p.Single(m, func(_, _ int, o tob.Outcome) { done(o) })
}

// retry returns the outcome of a true retry.
func (p *process) retry(c tob.Client, sequence uint64) (outcome tob.Outcome) {
	p.repeat(c, sequence, payloadOf(c, sequence), func(o tob.Outcome) { outcome = o })
	p.finish()
	return outcome
}

func delivered(at tob.Position) tob.Outcome { return tob.Outcome{Status: tob.Delivered, Position: at} }

func client(number uint64) tob.Client {
	return tob.Client{Process: 1, Incarnation: 1, Number: number, Born: 1}
}

// Any repetition gets the truth if the history has it, and the outcomes of a client keep their order.
func TestRepetitionsInRandomHistories(t *testing.T) {
	seen := map[tob.Status]int{}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		p := newProcess()
		var rows []tob.ClientState
		for range 1 + random.IntN(80) {
			var clients []tob.Client
			for range random.IntN(5) {
				clients = append(clients, client(random.Uint64N(1+random.Uint64N(6))))
			}
			rows = append(rows, p.deliver(clients...)...)
		}
		p.restart()
		if seed%2 == 0 {
			p.first += register.Instance(random.IntN(len(p.batches) + 1))
		}
		want, got := map[tob.Client][]tob.Outcome{}, map[tob.Client][]tob.Outcome{}
		for range min(len(rows), 40) {
			m := rows[random.IntN(len(rows))]
			payload, outcome := payloadOf(m.Client, m.Sequence), delivered(m.Position)
			if random.IntN(3) == 0 {
				payload, outcome = []byte("other"), tob.Outcome{Status: tob.Taken}
			}
			if m.Position.Instance < p.first {
				outcome = tob.Outcome{Status: tob.Forgotten}
			}
			seen[outcome.Status]++
			want[m.Client] = append(want[m.Client], outcome)
			note := func(o tob.Outcome) { got[m.Client] = append(got[m.Client], o) }
			p.repeat(m.Client, m.Sequence, payload, note)
			if random.IntN(10) == 0 {
				p.finish()
			}
		}
		p.finish()
		require.Equal(t, want, got, "seed %d", seed)
	}
	require.Len(t, seen, 3)
}

func TestRivalsForOneSequenceNeedNoHistory(t *testing.T) {
	p, c := newProcess(), client(1)
	var got []tob.Outcome
	note := func(o tob.Outcome) { got = append(got, o) }
	loser := p.claim(c, 1, []byte("other"), note)
	winner := p.claim(c, 1, payloadOf(c, 1), note)
	at := p.deliver(client(0), client(0), c, c)[2].Position
	loser(delivered(at))
	winner(delivered(at))
	require.Equal(t, []tob.Outcome{{Status: tob.Taken}, delivered(at)}, got)
	require.Empty(t, p.work)
}

func TestANewMessageIsAnsweredBehindALookup(t *testing.T) {
	p, c := newProcess(), client(1)
	first := p.deliver(c, c)[0].Position
	var got []tob.Outcome
	note := func(o tob.Outcome) { got = append(got, o) }
	p.repeat(c, 1, payloadOf(c, 1), note)
	end := p.claim(c, 3, payloadOf(c, 3), note)
	third := p.deliver(c)[0].Position
	end(delivered(third))
	require.Empty(t, got)
	p.finish()
	require.Equal(t, []tob.Outcome{delivered(first), delivered(third)}, got)
}

func TestTheLastMessageOutlastsATruncationAndSweeps(t *testing.T) {
	p, c := newProcess(), client(1)
	last := p.deliver(c, c)[1].Position
	for number := range uint64(3000) {
		p.deliver(client(2 + number))
		delete(p.table, client(2+number))
	}
	p.first = p.next()
	require.Equal(t, delivered(last), p.retry(c, 2))
	require.Equal(t, tob.Forgotten, p.retry(c, 1).Status)
	var other tob.Outcome
	p.repeat(c, 2, []byte("other"), func(o tob.Outcome) { other = o })
	require.Equal(t, tob.Taken, other.Status)
	require.Less(t, p.Remembered(), 2000)
	p.restart()
	require.Equal(t, tob.Forgotten, p.retry(c, 2).Status)
}

func TestARetryOfAQuietClientReadsLittle(t *testing.T) {
	p, quiet, busy := newProcess(), client(1), client(2)
	rows := p.deliver(quiet)
	for range 10_000 {
		p.deliver(busy)
	}
	rows = append(rows, p.deliver(quiet)...)
	p.deliver(quiet)
	rows = append(rows, tob.ClientState{Client: busy, Sequence: 4000, Position: tob.Position{Instance: 4001}})
	for _, m := range rows {
		p.read = 0
		require.Equal(t, delivered(m.Position), p.retry(m.Client, m.Sequence))
		require.Less(t, p.read, 150*len(p.batches[5000]))
	}
}

func TestADamagedBatchIsNotCalledDelivered(t *testing.T) {
	p, c := newProcess(), client(1)
	for range 9 {
		p.deliver(c)
	}
	p.damaged = 1
	require.Equal(t, tob.Forgotten, p.retry(c, 1).Status)
	require.Equal(t, delivered(tob.Position{Instance: 2}), p.retry(c, 2))
}

func TestAProcessWithoutAHistoryKeepsTheOutcome(t *testing.T) {
	p := newProcess()
	p.remote = true
	want := delivered(tob.Position{Instance: 7})
	var got tob.Outcome
	p.claim(client(1), 1, nil, func(o tob.Outcome) { got = o })(want)
	require.Equal(t, want, got)
}
