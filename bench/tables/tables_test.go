package tables

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench/internal/model"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// cells are the values of rows by name.
func cells(rows []Row) map[string][]Cell {
	all := map[string][]Cell{}
	for _, r := range rows {
		all[r.Name] = r.Cells
	}
	return all
}

// What the paper estimates is what its method gives for its round trips.
func TestEstimates(t *testing.T) {
	rows := cells(paperEstimates())
	require.Equal(t, []Cell{one(43.6), one(43.6), one(338)}, rows["without a leader"])
	require.Equal(t, []Cell{one(676), one(716.4), one(338)}, rows["leader in Southeast Asia"])
}

// In virtual time a loop takes its round trips and nothing else: a CASPaxos operation one to the
// nearest, a broadcast one to the leader and one from there, and without Fall one more from there.
func TestSimulatedLatencies(t *testing.T) {
	simulated, err := simulatedLatencies()
	require.NoError(t, err)
	rows, estimates := cells(simulated), cells(paperEstimates())
	require.Equal(t, estimates["without a leader"], rows["CASPaxos"])
	require.Equal(t, []Cell{one(21.8), one(21.8), one(169)}, rows["CASPaxos, as one change"])
	for leader, region := range regionNames() {
		require.Equal(t, estimates["leader in "+region], rows["broadcast fall+spring, leader in "+region])
		for client, c := range rows["broadcast paxos, leader in "+region] {
			d := paperDistances()
			require.Equal(t, one(milliseconds(d.led(client, leader)+2*d.quorum(leader))), c)
		}
	}
	require.Len(t, rows, 8)
}

// A leader of Fall asks for promises in each instance of its first window, so that these take as long
// as those of paxos do. What is measured begins later.
func TestFirstWindow(t *testing.T) {
	const leader = Regions - 1
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	d := paperDistances()
	region, o := d.placed(leader), new(runner).wanContenders(Simulated, d.Longest())[2].options
	var processes []*seasons.Process // The test builds them, because a load does not tell the instances.
	c, err := model.Start(t.Context(), model.Config{
		Processes: Regions, Free: true, Patience: time.Minute,
		RoundTrip: Places{Region: region, RoundTrip: d.RoundTrip}.between().RoundTrip,
		Other: func(h seasons.Host) sim.Actor {
			h.Deliver = func(register.Instance, register.Value) {}
			processes = append(processes, v.Build(h, o))
			return processes[len(processes)-1]
		},
	}, 0)
	require.NoError(t, err)
	require.NoError(t, c.Pass(t.Context(), settling))
	window := register.Instance(o.Limits.Window)
	took := map[process.ID]map[register.Instance]time.Duration{}
	for i, at := range processes {
		p, in := process.ID(i+1), register.Instance(0)
		took[p] = map[register.Instance]time.Duration{}
		c.Offer(p, model.Load{
			Room: 1, Answered: func(latency time.Duration, _ int) { took[p][in] = latency },
			Call: func(done func(error)) {
				at.TOB().Broadcast(readCommand(uint64(p)), func(o tob.Outcome) {
					in = o.Position.Instance
					done(nil)
				})
			},
		})
	}
	require.NoError(t, c.Pass(t.Context(), settling+time.Minute))
	for p, all := range took {
		fast := d.led(region[p-1], leader) / 2 // Of two operations.
		for l, took := range all {
			switch {
			case l <= window:
				require.Equal(t, fast+d.quorum(leader), took, "%v, instance %d", p, l)
			case l > 2*window: // Between them some wait for one before them.
				require.Equal(t, fast, took, "%v, instance %d", p, l)
			}
		}
		require.Greater(t, len(all), 2*int(window))
	}
	require.GreaterOrEqual(t, 2*unscored, int(window))
}

// Every client goes round its loop as often as it must for all to be warm, however little time that
// is given.
func TestWarm(t *testing.T) {
	var rounds [Regions]int
	c := Group{Clients: make([]Client, Regions)}
	for i := range c.Clients {
		c.Clients[i] = func(context.Context) error {
			rounds[i]++
			return nil
		}
	}
	_, err := c.latencies(t.Context(), Times{})
	require.NoError(t, err)
	require.Equal(t, [Regions]int{unscored + 2, unscored + 2, unscored + 2}, rounds)
}

func TestByName(t *testing.T) {
	for _, name := range names() {
		got, err := ByName(name)
		require.NoError(t, err)
		require.Equal(t, []string{name}, got)
	}
	got, err := ByName("all")
	require.NoError(t, err)
	require.Equal(t, names(), got)
	_, err = ByName("lan")
	require.EqualError(t, err,
		`table "lan": expected all or one of wan, isolation, kv, regions, engines, byzantine, memory, `+
			"api, seasons")
}

func TestCheck(t *testing.T) {
	good := Config{
		Scale: 1, Times: Times{0, time.Second}, Repeat: 1, Clients: []int{1}, Keys: 1, Size: 1,
	}
	require.NoError(t, good.Check())
	for want, change := range map[string]func(c *Config){
		"scale 0":     func(c *Config) { c.Scale = 0 },
		"scale 2":     func(c *Config) { c.Scale = 2 },
		"duration 0s": func(c *Config) { c.Times.Duration = 0 },
		"warm-up -1s": func(c *Config) { c.Times.WarmUp = -time.Second },
		"repeat 0":    func(c *Config) { c.Repeat = 0 },
		"clients: no": func(c *Config) { c.Clients = nil },
		"clients 0":   func(c *Config) { c.Clients = []int{1, 0} },
		"keys 0":      func(c *Config) { c.Keys = 0 },
		"size 0":      func(c *Config) { c.Size = 0 },
	} {
		c := good
		change(&c)
		require.ErrorContains(t, c.Check(), want)
	}
}

// Every value is in the text, and on a line of its own of the JSON.
func TestOutput(t *testing.T) {
	r := Result{Tables: []Table{{
		Name: "wan", Title: "Loops", Unit: "ms", Columns: []string{"here", "there"},
		Rows: []Row{
			{"theirs", Paper, []Cell{{}, one(12.5)}},
			{"ours", Machine, []Cell{{Values: []float64{3, 1, 2}}, one(1e6)}},
		},
		Conditions: []string{"on a Sunday"},
	}}}
	var text, json strings.Builder
	require.NoError(t, r.Text(&text))
	for _, want := range []string{"wan: Loops, in ms", "12.5", "2 (1 to 3)", "1000000", "on a Sunday"} {
		require.Contains(t, text.String(), want)
	}
	require.NoError(t, r.JSON(&json))
	lines := strings.Split(strings.TrimSpace(json.String()), "\n")
	require.Len(t, lines, 3)
	require.Contains(t, lines[1], `"row":"ours","source":"measured here","column":"here","unit":"ms",`+
		`"median":2,"min":1,"max":3,"values":[3,1,2]`)
}

// A command that does not fit, or is none, changes nothing.
func TestCounters(t *testing.T) {
	var c counters
	c.Apply(setCommand(1, 0, 5))
	c.Apply(setCommand(1, 0, 6))
	c.Apply(readCommand(1))
	c.Apply([]byte{0x80})
	c.Apply(setCommand(2, 3, 4))
	require.EqualValues(t, 5, c.Value(1))
	require.Zero(t, c.Value(2))
}
