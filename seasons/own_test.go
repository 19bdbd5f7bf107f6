package seasons_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// vote is the message of a voter.
type vote interface{ isVote() }

type ask struct{ Number uint64 }

type answer struct{ Number, Heard uint64 }

func (ask) isVote()    {}
func (answer) isVote() {}

func (a ask) String() string { return fmt.Sprintf("ASK(%d)", a.Number) }

// count is the record of a voter.
type count struct{ Asked uint64 }

// voter is a part that s-sends a question to all others every 5 ms. Before it answers a question, it stores
// how many it has received.
type voter struct {
	net       retransmit.Net[vote]
	disk      process.Disk[count]
	clock     process.Clock
	asked     uint64 // How often it has ever been asked.
	number    uint64
	tickets   []retransmit.Ticket
	answers   map[uint64]int // By number.
	restarted []process.ID
}

// booth is where a voter and the Ω of its season meet.
type booth struct {
	voter *voter
	omega process.ID // Whose Ω it is.
}

func voting() seasons.Season {
	return seasons.Season{Name: "voting", Apply: func(v seasons.Variant) seasons.Variant {
		detector := v.Omega
		v.Omega = func(
			h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
		) omega.Part {
			seasons.Meet[booth](h).omega = net.Self()
			return detector(h, net, c, hooks)
		}
		v.Own = append(v.Own, seasons.OwnPart[vote]{
			Name: "voting", Messages: []vote{ask{}, answer{}}, Waiting: 1,
			Records: []process.Record{count{}},
			New: func(h seasons.Host, net retransmit.Net[vote]) seasons.Receiver[vote] {
				p := &voter{net: net, clock: h.Clock, answers: map[uint64]int{}}
				p.disk = process.DiskOf[count](h.Store, 0)
				p.disk.Stored(func(_ uint64, r count) bool {
					p.asked = r.Asked
					return true
				})
				h.Clock.After(5*time.Millisecond, p.ask)
				seasons.Meet[booth](h).voter = p
				return p
			},
		})
		return v
	}}
}

func (p *voter) ask() {
	for _, t := range p.tickets {
		p.net.Cancel(t)
	}
	p.number++
	p.tickets = p.tickets[:0]
	for _, to := range p.net.All() {
		if to != p.net.Self() {
			p.tickets = append(p.tickets, p.net.SSend(to, ask{p.number}))
		}
	}
	p.clock.After(5*time.Millisecond, p.ask)
}

func (p *voter) Receive(from process.ID, m vote) bool {
	switch m := m.(type) {
	case ask:
		p.asked++
		asked := p.asked
		p.disk.Put(0, count{asked}, func() { p.net.Send(from, answer{m.Number, asked}) })
	case answer:
		p.answers[m.Number]++
	}
	return true
}

func (p *voter) Restarted(of process.ID) { p.restarted = append(p.restarted, of) }

// told is the message of a gossip: a struct, without an interface.
type told struct{ By process.ID }

// gossip is a part that has no storage and sends plainly.
type gossip struct {
	net   retransmit.Net[told]
	heard []process.ID
}

func gossiping() seasons.Season {
	return seasons.Season{Name: "gossiping", Apply: func(v seasons.Variant) seasons.Variant {
		v.Own = append(v.Own, seasons.OwnPart[told]{
			Name: "gossiping", Messages: []told{{}},
			New: func(h seasons.Host, net retransmit.Net[told]) seasons.Receiver[told] {
				p := seasons.Meet[gossip](h)
				p.net = net
				h.Clock.After(time.Millisecond, func() { net.Send(1, told{net.Self()}) })
				return p
			},
		})
		return v
	}}
}

func (p *gossip) Receive(from process.ID, m told) bool {
	if from != m.By {
		panic("it is another's message")
	}
	p.heard = append(p.heard, from)
	return true
}

func (*gossip) Restarted(process.ID) {}

// meeting makes the booth and the gossip of each process visible to the test.
func meeting(
	v seasons.Variant, booths map[process.ID]*booth, gossips map[process.ID]*gossip,
) seasons.Variant {
	registers := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		booths[net.Self()], gossips[net.Self()] = seasons.Meet[booth](h), seasons.Meet[gossip](h)
		return registers(h, net, c)
	}
	return v
}

// Two seasons each have a part with messages of its own. Each part gets only its own messages.
func TestPartsOfTheSeasonsOwn(t *testing.T) {
	v, err := seasons.Compose(voting(), gossiping())
	require.NoError(t, err)
	require.NoError(t, v.Check(3))
	require.NoError(t, v.Complete())
	booths, gossips := map[process.ID]*booth{}, map[process.ID]*gossip{}
	c := newCluster(meeting(v, booths, gossips), 3)
	c.run(103 * time.Millisecond)
	o := c.broadcast(t, 2, "a")
	c.run(100 * time.Millisecond)
	require.NotZero(t, o.Position)
	require.Equal(t, []process.ID{1, 2, 3}, gossips[1].heard)
	for p, b := range booths {
		require.Equal(t, p, b.omega)
		require.EqualValues(t, 40, b.voter.number)
		require.Equal(t, 2, b.voter.answers[39])
		require.EqualValues(t, 80, b.voter.asked)
	}

	c.Crash(3)
	c.run(20 * time.Millisecond)
	c.Start(3)
	require.GreaterOrEqual(t, booths[3].voter.asked, uint64(78), "it has forgotten what it stored")
	c.run(10 * time.Millisecond)
	require.Equal(t, []process.ID{3}, booths[1].voter.restarted)
}

func TestTypesOfMessageAndRecord(t *testing.T) {
	require.Equal(t, seasons.Messages(), seasons.Paxos().Messages())
	require.Equal(t, seasons.Records(), seasons.Paxos().Records())
	v, err := seasons.Compose(voting(), gossiping())
	require.NoError(t, err)
	require.Equal(t, append(seasons.Messages(), told{}, ask{}, answer{}), v.Messages())
	require.Equal(t, append(seasons.Records(), count{}), v.Records())
}

// Two parts that take messages of the same type are refused, in any order.
func TestPartsThatShareMessages(t *testing.T) {
	type anything interface{ String() string }
	every, another := "the parts that every variant has", "other"
	for part, want := range map[seasons.Own]seasons.MessageError{
		&seasons.OwnPart[ask]{Name: another, Messages: []ask{{}}}: {another, "voting", ask{}},
		&seasons.OwnPart[vote]{Name: another}:                     {another, "voting", ask{}},
		&seasons.OwnPart[omega.Heartbeat]{Name: another}:          {every, another, omega.Heartbeat{}},
		&seasons.OwnPart[anything]{Name: another}:                 {every, another, register.Read{}},
	} {
		_, err := seasons.Compose(voting(), seasons.Season{
			Name: another, Apply: func(v seasons.Variant) seasons.Variant {
				v.Own = append(v.Own, part)
				return v
			},
		})
		require.Equal(t, &want, err)

		v, err := seasons.Compose(voting())
		require.NoError(t, err)
		v.Own = append(v.Own, part)
		var shared *seasons.MessageError
		require.ErrorAs(t, v.Complete(), &shared)
		require.Equal(t, want.Message, shared.Message)
	}
	require.EqualError(t, &seasons.MessageError{First: "other", Second: "voting", Message: ask{}},
		"other and voting both take messages of type seasons_test.ask: expected types of its own for each: "+
			"a struct, or an interface with a method that no other message has")

	v := seasons.Paxos()
	v.Own = []seasons.Own{seasons.OwnPart[told]{Name: "gossip"}}
	require.EqualError(t, v.Complete(),
		"the part gossip has no OwnPart.New: expected a function that makes it")
}

// A part that exceeds what its OwnPart declares panics at that point.
func TestPartsKeepToWhatTheySay(t *testing.T) {
	type links = retransmit.Net[process.Message]
	type other struct{}
	for want, do := range map[string]func(h seasons.Host, net links){
		"3 s-sent messages of the part strange wait for p2: expected at most 2, its OwnPart.Waiting": func(
			_ seasons.Host, net links,
		) {
			for range 3 {
				net.SSend(2, told{})
			}
		},
		"seasons_test.other is in no OwnPart.Messages: add it there": func(_ seasons.Host, net links) {
			net.Send(2, other{})
		},
		"seasons_test.other is in no OwnPart.Records: add it there": func(h seasons.Host, _ links) {
			h.Store.Put(0, 0, other{}, nil)
		},
		"the part strange uses its space 1: expected less than 1": func(h seasons.Host, _ links) {
			process.DiskOf[count](h.Store, 1).Put(0, count{}, nil)
		},
	} {
		v := seasons.Paxos()
		v.Own = []seasons.Own{seasons.OwnPart[process.Message]{
			Name: "strange", Waiting: 2,
			Messages: []process.Message{told{}}, Records: []process.Record{count{}},
			New: func(h seasons.Host, net links) seasons.Receiver[process.Message] {
				h.Clock.After(0, func() { do(h, net) })
				return nil
			},
		}}
		w := sim.NewWorld(3, prompt{})
		w.Build = sim.NewMonitor(w).Build(v, seasons.DefaultOptions())
		w.Start(1)
		func() {
			defer func() { require.Contains(t, fmt.Sprint(recover()), want) }()
			w.Until(time.Millisecond)
		}()
	}
}
