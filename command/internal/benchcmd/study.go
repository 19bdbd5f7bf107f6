package benchcmd

import (
	"context"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/bench"
	"paxon/command/internal/cli"
)

// StudyOptions are the flags of paxon bench that compare systems under the conditions of a study.
type StudyOptions struct {
	Peer         []string
	PeersProgram string
	Curve        bool
	CurveRates   []float64 // Empty if they are to be found.
	Arrivals     string
	Kill         string
	Hosts        string
	LoadFrom     string
	faults       []bench.Fault // Those of Kill, if it is a list.
}

// What --kill takes if it is not given.
const (
	killDuration = 6 * time.Second
	killSlice    = 100 * time.Millisecond
	killLoad     = 64
)

// planStudy completes the dimensions and the configuration with these flags.
func (o *Options) planStudy() error {
	switch o.Arrivals {
	case "", "poisson", "even":
	default:
		return cli.Usagef("--arrivals %q: expected poisson or even", o.Arrivals)
	}
	if err := o.planKill(); err != nil {
		return err
	}
	if err := o.planSlow(); err != nil {
		return err
	}
	if err := o.planDelays(); err != nil {
		return err
	}
	if err := o.planBandwidths(); err != nil {
		return err
	}
	if flag := o.firstOf("outstanding", "callers"); flag != "" && o.Curve {
		return cli.Usagef("--curve and --%s: expected one of them, because a curve is by rates", flag)
	}
	return o.planHosts()
}

// planKill reads leader@50%, or a list of faults.
func (o *Options) planKill() error {
	if o.Kill == "" {
		return nil
	}
	if o.Curve {
		return cli.Usagef("--kill and --curve: expected one of them, because a crash is not for each rate")
	}
	if o.faults = faultsIn(o.Kill); len(o.faults) > 0 {
		return o.planFaults()
	}
	who, after, ok := cutTime(o.Kill)
	if !ok {
		return cli.Usagef("--kill %q: expected leader@50%% or other@50%%, with 0%% to 100%% of --duration; "+
			"or a list of %v, or all", o.Kill, bench.Faults())
	}
	o.Bench.Kill = &bench.Kill{Who: bench.At(who), After: after}
	o.watchFault()
	return nil
}

// cutTime reads a text such as leader@50%, and returns the time as a share of --duration.
func cutTime(text string) (who string, after float64, ok bool) {
	who, when, timed := strings.Cut(text, "@")
	share, percent := strings.CutSuffix(when, "%")
	after, err := strconv.ParseFloat(share, 64)
	return who, after / 100, timed && percent && err == nil && after >= 0 && after <= 100
}

// watchFault sets the flags that were not given, so that a run shows the time before and after a fault.
func (o *Options) watchFault() {
	byDefault(o, &o.Bench.Duration, killDuration, "duration")
	byDefault(o, &o.Bench.Timeline, killSlice, "timeline")
	byDefault(o, &o.Dimensions.Outstandings, []int{killLoad}, "outstanding", "rate")
}

// warmUpTrips is for how many of the longest round trips a load runs at least before it is measured with
// --rtt. Journals record the warm-up, so another number would keep finished runs from being redrawn.
const warmUpTrips = 20

// planDelays puts the processes into the places of --rtt, and the load into one of them.
func (o *Options) planDelays() (err error) {
	if !o.given("rtt") {
		return nil
	}
	if o.Hosts != "" {
		return cli.Usagef(
			"--rtt and --hosts: expected one of them, because machines have their own round trips")
	}
	if err := o.readRoundTrips(); err != nil {
		return err
	}
	places := o.RoundTrips.Names
	if d := &o.Dimensions; !o.given("processes") {
		d.Processes = []int{len(places)}
		if len(o.Peer) > 0 {
			d.Processes = []int{min(len(places), peerProcesses)}
		}
	}
	if o.Dimensions.Variants, err = o.fitting(io.Discard, inPlaces); err != nil {
		return err
	}
	o.Bench.Places = places
	o.Bench.RoundTrip = func(a, b int) time.Duration { // Further processes go round the places again.
		return o.RoundTrips.RoundTrip(a%len(places), b%len(places))
	}
	byDefault(o, &o.Bench.WarmUp, max(o.Bench.WarmUp, warmUpTrips*o.RoundTrips.Longest()), "warm-up")
	if o.LoadFrom == "" {
		return nil
	}
	o.Bench.Client, o.Bench.LoadPlace = true, slices.Index(places, o.LoadFrom)
	if o.Bench.LoadPlace < 0 {
		return cli.Usagef("--load-from %s: expected one of %s", o.LoadFrom, strings.Join(places, ", "))
	}
	return nil
}

// addPeers adds the points of other systems to the settings, and finds the program that has them.
func (o *Options) addPeers(ctx context.Context, notes io.Writer) error {
	if len(o.Peer) == 0 {
		return nil
	}
	d := o.Dimensions
	all, err := o.peerSystems(ctx, notes)
	if err != nil {
		return err
	}
	wanted, err := chosenPeers(o.Peer, all)
	if err != nil {
		return err
	}
	if len(o.faults) > 0 {
		if wanted, err = o.survivors(wanted); err != nil {
			return err
		}
	}
	if wanted, err = o.takingTheLoad(wanted); err != nil {
		return err
	}
	for _, peer := range wanted {
		if err := o.checkLinks(peer); err != nil {
			return err
		}
		if err := o.checkSuspicion(peer); err != nil {
			return err
		}
	}
	if d.TLS {
		return cli.Usagef("--peer and --tls: expected one of them, because the other systems run without TLS")
	}
	d.Variants, d.Storages, d.Windows, d.Batches = nil, nil, nil, nil
	for _, s := range d.Settings() {
		for _, peer := range wanted {
			if s.System = peer.Name; peer.Takes(s) {
				o.Bench.Settings = append(o.Bench.Settings, s)
			} else {
				cli.Say(notes, "%s: skipped: %s: its driver has no such mode\n", o.Program.Name, s)
			}
		}
	}
	return nil
}

// takingTheLoad refuses the systems that cannot take the load. With --peer all it leaves them out.
func (o *Options) takingTheLoad(peers []bench.SystemInfo) (kept []bench.SystemInfo, err error) {
	var refused error
	for _, peer := range peers {
		switch mix := o.firstOf("reads", "keys", "conflicts", "locality", "distribution"); {
		case mix != "" && !peer.Reads:
			refused = cli.Usagef("--%s and --peer %s: expected a system whose driver has keys and reads; "+
				"--peer all has those", mix, peer.Name)
		case !slices.Equal(o.Dimensions.At, []bench.At{bench.AtLeader}) && !peer.Anywhere:
			refused = cli.Usagef("--peer %s and --at %v: expected leader, "+
				"because it takes no messages elsewhere", peer.Name, o.Dimensions.At)
		default:
			kept = append(kept, peer)
		}
	}
	if len(kept) > 0 && slices.Equal(o.Peer, []string{cli.Everything}) {
		return kept, nil
	}
	return kept, refused
}

// peerProcesses is how many members the clusters of other systems have by default.
const peerProcesses = 3

// chosenPeers finds systems by names such as etcd-raft, which is etcd, or all.
func chosenPeers(names []string, all []bench.SystemInfo) ([]bench.SystemInfo, error) {
	if slices.Equal(names, []string{cli.Everything}) {
		return all, nil
	}
	var found []bench.SystemInfo
	for _, name := range names {
		short := strings.Replace(strings.ToLower(name), "etcd-raft", "etcd", 1)
		info, err := bench.SystemNamed(all, short)
		if err != nil {
			return nil, cli.Usagef("--%w, or all", err)
		}
		found = append(found, info)
	}
	return found, nil
}
