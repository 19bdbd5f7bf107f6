package node

import (
	"maps"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/internal/host"
	"paxon/node/storage"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// toast and reply are the messages of a party, and starts is what it stores.
type toast struct {
	To    []process.ID
	Words string
}

type reply struct{ Starts uint64 }

type starts struct{ Count uint64 }

type spoken interface{ isSpoken() }

func (toast) isSpoken() {}
func (reply) isSpoken() {}

// party is a part that sends a toast to all processes at each start. Their replies say how often they have
// started.
type party struct {
	net    retransmit.Net[spoken]
	starts uint64
	heard  map[process.ID]uint64 // By replies.
	beats  map[process.ID]string // By data in heartbeats.
}

func (p *party) Receive(from process.ID, m spoken) bool {
	switch m := m.(type) {
	case toast:
		p.net.SSend(from, reply{p.starts})
	case reply:
		p.heard[from] = m.Starts
	}
	return true
}

func (*party) Restarted(process.ID) {}

func (p *party) Tell() []byte { return []byte(p.net.Self().String()) }

func (p *party) Hear(from process.ID, told []byte) { p.beats[from] = string(told) }

// partying makes a composition with a party. It calls met with the party of each incarnation.
func partying(t testing.TB, met func(p *party), messages ...spoken) *seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(seasons.Season{Name: "party", Apply: func(v seasons.Variant) seasons.Variant {
		detector := v.Omega
		v.Omega = func(
			h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
		) omega.Part {
			return detector(h, net, c, hooks.WithTeller("party", seasons.Meet[party](h)))
		}
		v.Own = append(v.Own, seasons.OwnPart[spoken]{
			Name: "party", Messages: messages, Waiting: 4, Records: []process.Record{starts{}},
			New: func(h seasons.Host, net retransmit.Net[spoken]) seasons.Receiver[spoken] {
				p := seasons.Meet[party](h)
				p.begin(h, net)
				met(p)
				return p
			},
		})
		return v
	}})
	require.NoError(t, err)
	return &v
}

func (p *party) begin(h seasons.Host, net retransmit.Net[spoken]) {
	*p = party{net: net, heard: map[process.ID]uint64{}, beats: map[process.ID]string{}}
	disk := process.DiskOf[starts](h.Store, 0)
	disk.Stored(func(_ uint64, r starts) bool {
		p.starts = r.Count
		return true
	})
	p.starts++
	h.Clock.After(0, func() {
		disk.Put(0, starts{p.starts}, func() {
			for _, to := range net.All() {
				net.SSend(to, toast{net.All(), "cheers"})
			}
		})
	})
}

// Parts that a season adds exchange messages over real links, get back what they have stored, and add data to
// heartbeats.
func TestPartOfASeasonsOwn(t *testing.T) {
	parties := map[process.ID]*party{}
	c := newCluster(t, 3, "", func(config *Config) {
		id := config.Process
		config.Composition = partying(t, func(p *party) { parties[id] = p }, toast{}, reply{})
	})
	c.open()
	until := func(id process.ID, heard map[process.ID]uint64, beats map[process.ID]string) {
		t.Helper()
		require.Eventually(t, func() bool {
			all, err := host.Ask(c.ctx, c.nodes[id].host, func() bool {
				return maps.Equal(parties[id].heard, heard) && maps.Equal(parties[id].beats, beats)
			})
			require.NoError(t, err)
			return all
		}, guard, time.Millisecond)
	}
	until(1, map[process.ID]uint64{1: 1, 2: 1, 3: 1}, map[process.ID]string{2: "p2", 3: "p3"})
	c.close(3)
	c.open(3)
	until(3, map[process.ID]uint64{1: 1, 2: 1, 3: 2}, map[process.ID]string{1: "p1", 2: "p2"})
	c.requireSame(c.load("beside", 1, 2))
}

// A process is refused if its season has the same name and other messages.
func TestProcessesWithOtherMessagesAreRefused(t *testing.T) {
	c := newCluster(t, 2, "", func(config *Config) {
		messages := []spoken{toast{}, reply{}}
		if config.Process == 2 {
			messages = messages[:1]
		}
		config.Composition = partying(t, func(*party) {}, messages...)
	})
	c.open()
	c.until(1, func(s Status) bool {
		return s.Leader == 0 && contains(s.Links.Refusal, "the messages of p1 have the fingerprint",
			"run the same build everywhere, with the same messages of the composition: "+
				"p1 has node.toast{To:[u32] Words:str}, node.reply{Starts:u64}")
	})
}

type (
	mapped  struct{ Votes map[string]int }
	pointed struct{ To *process.ID }
)

func (mapped) isSpoken()  {}
func (pointed) isSpoken() {}

// A message type that no codec can encode is reported before anything starts.
func TestMistakesInMessagesOfOnesOwn(t *testing.T) {
	for want, messages := range map[string][]spoken{
		"cannot encode node.mapped.Votes: it is a map: use integers, bool, string": {mapped{}},
		"cannot encode node.pointed.To: it is a ptr: use integers":                 {pointed{}},
		"cannot encode *node.pointed: it is not a struct: list the zero value":     {&pointed{}},
		"cannot encode node.toast: it is in the list twice: list each type once":   {toast{}, toast{}},
	} {
		config := Config{
			Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, AutoInit: true,
			Dir: filepath.Join(t.TempDir(), "p1"), Composition: partying(t, func(*party) {}, messages...),
		}
		var mistake *ConfigError
		require.ErrorAs(t, config.Check(), &mistake)
		require.Equal(t, "variant", mistake.Key)
		require.ErrorContains(t, mistake, want)
		_, err := Open(config)
		require.Equal(t, mistake, err)
		require.NoDirExists(t, config.Dir)
	}
}

// A directory is refused by a build with other records of a season, as with any other records.
func TestRecordsOfOnesOwnStay(t *testing.T) {
	c := newCluster(t, 1, "", func(config *Config) {
		config.Composition = partying(t, func(*party) {}, toast{}, reply{})
	})
	c.open()
	c.close()
	v := c.configs[1].Composition
	part, ok := v.Own[0].(seasons.OwnPart[spoken])
	require.True(t, ok)
	part.Records = []process.Record{toast{}}
	v.Own = []seasons.Own{part}
	_, err := Open(c.configs[1])
	var records *storage.RecordsError
	require.ErrorAs(t, err, &records)
}

// dice is a part that draws a number in its first turn.
type dice struct {
	rand  process.Rand
	drawn chan<- uint64
}

func (*dice) Receive(process.ID, reply) bool { return true }
func (*dice) Restarted(process.ID)           {}

func (d *dice) Turn() {
	if d.drawn != nil {
		d.drawn <- d.rand.Uint64()
		d.drawn = nil
	}
}

func TestAnOwnPartHasTurnsAndEachIncarnationItsOwnRandomness(t *testing.T) {
	drawn, v := make(chan uint64, 3), seasons.Paxos()
	v.Own = append(v.Own, seasons.OwnPart[reply]{
		Name: "dice", Messages: []reply{{}},
		New: func(h seasons.Host, _ retransmit.Net[reply]) seasons.Receiver[reply] {
			return &dice{h.Rand, drawn}
		},
	})
	c := newCluster(t, 2, "", func(config *Config) { config.Composition = &v })
	c.open()
	c.broadcast(1, "both have had a turn")
	c.close(1)
	c.open(1)
	c.broadcast(1, "and the second incarnation too")
	require.Len(t, drawn, 3)
	require.Len(t, map[uint64]bool{<-drawn: true, <-drawn: true, <-drawn: true}, 3)
}
