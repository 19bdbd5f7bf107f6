package claims_test

import (
	"fmt"
	"hash/maphash"
	"math/rand/v2"
	"slices"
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
	window  register.Instance // How many batches a read returns.
	gone    func() bool       // Of the next calls.
	onRead  func()
}

func newProcess() *process {
	p := &process{first: 1, window: 2, onRead: func() {}, table: map[tob.Client]tob.ClientState{}}
	p.restart()
	return p
}

func (p *process) restart() {
	seed := maphash.MakeSeed()
	p.Claims = claims.New(claims.Host{
		Digest:       func(payload []byte) uint64 { return maphash.Bytes(seed, payload) },
		Last:         func(c tob.Client) tob.ClientState { return p.table[c] },
		Next:         p.next,
		KeepsHistory: func() bool { return !p.remote },
		Beside:       func(work, done func()) { p.work = append(p.work, work, done) },
		Read: func(from register.Instance) (batches []register.Value) {
			p.onRead()
			for l := from; l >= p.first && l < min(from+p.window, p.next()) && l != p.damaged; l++ {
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
	return p.Single(m, p.gone, func(_, _ int, o tob.Outcome) { done(o) })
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

func TestAProcessWithoutAHistoryTellsAUsedSequence(t *testing.T) {
	p, c := newProcess(), client(1)
	p.remote = true
	var got []tob.Outcome
	note := func(o tob.Outcome) { got = append(got, o) }
	forgotten, first := tob.Outcome{Status: tob.Forgotten}, delivered(tob.Position{Instance: 1})
	winner, rival := p.claim(c, 1, []byte("a"), note), p.claim(c, 1, []byte("rival"), note)
	p.batches = append(p.batches, nil)
	winner(first)
	rival(first)
	p.claim(c, 1, []byte("other"), note)(first)
	p.claim(c, 1, []byte("a"), note)(first)
	p.batches = append(p.batches, nil) // Another process has sent message 2.
	p.claim(c, 2, []byte("b"), note)(delivered(tob.Position{Instance: 2}))
	require.Equal(t, []tob.Outcome{first, forgotten, forgotten, first, forgotten}, got)
	require.Empty(t, p.work)
}

// slowSender returns a restarted process, in whose history each message of a client has its own instance. So
// many instances of another client follow each.
func slowSender(messages, between int) (p *process, rows []tob.ClientState, bytes int) {
	p = newProcess()
	for range messages {
		rows = append(rows, p.deliver(client(1))...)
		for range between {
			p.deliver(client(2))
		}
	}
	for _, batch := range p.batches {
		bytes += len(batch)
	}
	p.window = 1000
	p.restart()
	return p, rows, bytes
}

// repeatAll repeats messages, and awaits the answers after each group. It returns how many were right.
func (p *process) repeatAll(rows []tob.ClientState, group int) (right int) {
	for some := range slices.Chunk(rows, group) {
		for _, m := range some {
			p.repeat(m.Client, m.Sequence, payloadOf(m.Client, m.Sequence), func(o tob.Outcome) {
				if o == delivered(m.Position) {
					right++
				}
			})
		}
		p.finish()
	}
	return right
}

func TestARepeatedStreamReadsEachBatchOnce(t *testing.T) {
	for _, between := range []int{0, 7} {
		for _, group := range []int{1, 100, 3000} {
			p, rows, bytes := slowSender(3000, between)
			require.Equal(t, len(rows), p.repeatAll(rows, group))
			require.LessOrEqual(t, p.read, bytes, "groups of %d, %d instances between", group, between)
			require.Zero(t, p.Waiting())
		}
	}
}

func TestALookupEndsWithItsCaller(t *testing.T) {
	p, rows, _ := slowSender(3, 5000)
	p.window = 2
	reads := 0
	p.onRead = func() { reads++ }
	p.gone = func() bool { return reads >= 10 }
	var left []tob.Status
	for _, m := range rows[1:] {
		p.repeat(m.Client, m.Sequence, nil, func(o tob.Outcome) { left = append(left, o.Status) })
	}
	p.finish()
	require.Equal(t, 10, reads)
	require.Equal(t, []tob.Status{tob.Forgotten, tob.Forgotten}, left)
	p.gone = nil
	require.Equal(t, 1, p.repeatAll(rows[2:], 1), "the next caller gets the truth")
}

func TestALongLookupAnswersInParts(t *testing.T) {
	p, c, payload := newProcess(), client(1), make([]byte, 1<<20)
	const count = 40
	for sequence := range uint64(count) {
		m := tob.Broadcast{Client: c, Sequence: sequence + 1, Payload: payload}
		p.batches = append(p.batches, tob.AppendFrame(nil, m))
	}
	p.table[c] = tob.ClientState{Client: c, Sequence: count, Position: tob.Position{Instance: count}}
	var readBefore []int
	for sequence := range uint64(count) {
		p.repeat(c, sequence+1, payload, func(o tob.Outcome) {
			require.Equal(t, delivered(tob.Position{Instance: register.Instance(sequence + 1)}), o)
			readBefore = append(readBefore, p.read)
		})
	}
	p.finish()
	require.Len(t, readBefore, count)
	require.Less(t, readBefore[1], p.read*2/3)
}

// BenchmarkRepeat shows that the time and the bytes for each message do not grow with their number.
func BenchmarkRepeat(b *testing.B) {
	for _, messages := range []int{20_000, 200_000} {
		b.Run(fmt.Sprint(messages), func(b *testing.B) {
			p, rows, bytes := slowSender(messages, 0)
			for b.Loop() {
				require.Equal(b, messages, p.repeatAll(rows, 1<<14))
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*messages), "ns/message")
			b.ReportMetric(float64(p.read)/float64(b.N*bytes), "reads/batch")
		})
	}
}
