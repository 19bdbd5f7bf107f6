package draws

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/bench/internal/identities"
)

// cycle is how many consecutive seeds have all kinds of draws, and all faults.
const cycle = 10

// draw is a command line, and what it asks for.
type draw struct {
	flags []string
	files map[string]string // Those that the flags name.
	scene identities.Scene
	asked bench.Setting // What all points share.
	peer  string        // "" for none.

	seed   int
	random *rand.Rand
}

func pick[T any](d *draw, of ...T) T { return of[d.random.IntN(len(of))] }

func (d *draw) sometimes() bool { return d.random.IntN(3) == 0 }

func (d *draw) add(format string, values ...any) {
	d.flags = append(d.flags, strings.Fields(fmt.Sprintf(format, values...))...)
}

// drawn returns the draw of a seed.
func drawn(seed int) *draw {
	d := &draw{seed: seed, random: rand.New(rand.NewPCG(uint64(seed), 0)), files: map[string]string{}}
	kinds := [cycle]func(){
		d.local, d.faults, d.distant, d.faults, d.thin, d.faults, d.killed, d.faults, d.hosts, d.inProcess,
	}
	kinds[seed%cycle]()
	return d
}

// linked are the systems that run over emulated links. "" is for a run without a peer.
func linked() []string {
	return []string{
		"etcd", "", "hashicorp", "etcd-packed", "", "etcd-ready", "hashicorp-memory", "etcd-keeping",
	}
}

func everyPeer() []string { return append([]string{"nats", "dragonboat", "nats-fast"}, linked()...) }

// cluster draws the systems and their settings. The peers take turns.
func (d *draw) cluster(peers []string) {
	d.peer = peers[(d.seed+d.seed/cycle*2)%len(peers)]
	if d.seed >= cycle && d.sometimes() { // Only Paxon takes all flags. The first cycle needs its peers.
		d.peer = ""
	}
	d.asked.Processes = 3
	variants := []string{"fall+spring", "multi", "paxos", "spring", "fall"}
	d.random.Shuffle(len(variants), func(i, j int) { variants[i], variants[j] = variants[j], variants[i] })
	if d.peer != "" {
		d.add("--variant %s --peer %s", variants[0], d.peer)
	} else {
		d.asked.Processes = pick(d, 3, 4, 5)
		d.add("--variant %s --window %d", strings.Join(variants[:pick(d, 1, 2)], ","), pick(d, 1, 4, 16))
		if d.asked.TLS = d.sometimes(); d.asked.TLS {
			d.add("--tls")
		}
	}
	d.asked.Fsync = d.peer != "hashicorp-memory" && pick(d, false, true)
	d.asked.Size = pick(d, 16, 128, 4096)
	d.scene.Duration = pick(d, 100*time.Millisecond, 200*time.Millisecond)
	d.add("--processes %d --fsync %s --size %d --duration %v --warm-up %s --timeline 10ms",
		d.asked.Processes, map[bool]string{true: "on", false: "off"}[d.asked.Fsync], d.asked.Size,
		d.scene.Duration, pick(d, "0s", "50ms"))
}

// load draws a closed or an open loop. The system nats-fast needs a second message to report the first.
func (d *draw) load() {
	switch kind := pick(d, "outstanding", "outstanding", "callers", "rate"); {
	case d.peer == "nats-fast":
		d.asked.Outstanding = 16
		d.add("--outstanding 16")
	case kind == "rate":
		d.asked.Rate, d.asked.Poisson = pick(d, 30., 200), d.sometimes()
		d.add("--rate %g --arrivals %s", d.asked.Rate,
			map[bool]string{true: "poisson", false: "even"}[d.asked.Poisson])
	default:
		d.asked.Outstanding, d.asked.Callers = pick(d, 1, 1, 4, 16), kind == "callers"
		d.add("--%s %d", kind, d.asked.Outstanding)
	}
}

// speed draws what a measurement without a list of faults has.
func (d *draw) speed(peers []string) {
	d.cluster(peers)
	d.load()
	d.add("--repeat %d", pick(d, 1, 1, 1, 2))
	if d.peer == "" {
		d.add("--at %s", pick(d, "leader", "other", "others", "all"))
	}
}

// places draws round trips. The last place has no process, and is far from all others.
func (d *draw) places() {
	n := d.asked.Processes + 1
	for range n {
		d.scene.RoundTrips = append(d.scene.RoundTrips, make([]float64, n))
	}
	for a := range n {
		for b := range a {
			ms := pick(d, 6., 10, 16)
			if a == n-1 {
				ms += 20
			}
			d.scene.RoundTrips[a][b], d.scene.RoundTrips[b][a] = ms/1e3, ms/1e3
		}
	}
	for a := range n {
		for b := a + 1; b < n; b++ {
			d.files["rtt.csv"] += fmt.Sprintf("place%d,place%d,%.0f\n", a, b, d.scene.RoundTrips[a][b]*1e3)
		}
	}
	d.add("--rtt rtt.csv")
}

func (d *draw) loadFrom(place int) {
	d.scene.Client, d.scene.LoadPlace = true, place
	d.add("--load-from place%d", place)
}

func (d *draw) bandwidth() {
	megabits := pick(d, 20, 100)
	d.asked.Bandwidth = int64(megabits) * 1e6
	d.add("--bandwidth %dMbit", megabits)
}

func (d *draw) local() { d.speed(everyPeer()) }

func (d *draw) inProcess() {
	d.speed(everyPeer())
	d.asked.InProcess = true
	d.add("--in-process")
}

func (d *draw) distant() {
	d.speed(linked())
	d.places()
	if d.seed/cycle%2 == 0 {
		d.loadFrom(d.asked.Processes)
	}
}

func (d *draw) thin() {
	d.speed(linked())
	d.bandwidth()
	if d.sometimes() {
		d.places()
	}
}

func (d *draw) killed() {
	d.speed([]string{"", "dragonboat", "etcd", "hashicorp", "etcd-packed"})
	percent := pick(d, 10, 50, 90)
	d.scene.Client, d.scene.Kill = true, float64(percent)/100
	d.add("--kill %s@%d%%", pick(d, "leader", "other"), percent)
}

// hosts runs all processes on this machine, with env in the place of ssh.
func (d *draw) hosts() {
	d.speed(everyPeer())
	d.files["hosts.yaml"] = "hosts: [a 127.0.0.1, b 127.0.0.1, c 127.0.0.1]\ncommand: env -i\n" +
		"program: $PAXON\npeers: $PEERS\ndir: $DIR\n"
	d.add("--hosts hosts.yaml")
	if d.scene.Client = pick(d, false, true); d.scene.Client {
		d.add("--load-from c")
	}
}

// faults takes the next three of all faults.
func (d *draw) faults() {
	d.cluster([]string{"", "etcd", "", "hashicorp", "dragonboat", "", "etcd-packed"})
	d.load()
	var names []string
	for i := range 3 {
		names = append(names, string(bench.Faults()[(d.seed/2*3+i)%len(bench.Faults())]))
	}
	d.add("--kill %s --repeat 1 --suspicion 500ms", strings.Join(names, ","))
	d.scene.Client = true
	if d.sometimes() {
		d.places()
		d.scene.LoadPlace = d.asked.Processes - 1
	}
	if d.sometimes() {
		d.bandwidth()
	}
}

func TestOneCycleHasAllKinds(t *testing.T) {
	var words []string
	for seed := range cycle {
		require.Equal(t, drawn(seed).flags, drawn(seed).flags)
		words = append(words, strings.Split(strings.Join(drawn(seed).flags, ","), ",")...)
	}
	wanted := strings.Fields("--hosts --in-process --rtt --load-from --bandwidth")
	wanted = append(wanted, "nats", "etcd", "hashicorp", "dragonboat")
	for _, fault := range bench.Faults() {
		wanted = append(wanted, string(fault))
	}
	missing := slices.DeleteFunc(wanted, func(word string) bool { return slices.Contains(words, word) })
	require.Empty(t, missing)
}
