package benchcmd

import (
	"io"
	"slices"

	"paxon/bench"
	"paxon/command/internal/cli"
	"paxon/internal/tooling/bandwidth"
)

// planBandwidths reads the rates of the links. Of all variants, it leaves out those that bypass the links.
func (o *Options) planBandwidths() (err error) {
	if !o.given("bandwidth") {
		return nil
	}
	if len(o.Bandwidths) == 0 {
		return cli.Usagef("--bandwidth: none given, expected a rate such as 100Mbit")
	}
	d := &o.Dimensions
	for _, text := range o.Bandwidths {
		rate, err := bandwidth.Parse(text)
		if err != nil {
			return cli.Usagef("--bandwidth %w", err)
		}
		d.Bandwidths = append(d.Bandwidths, int64(rate))
	}
	if _, all := o.variantNames(); all {
		d.Variants, err = o.fitting(io.Discard, inPlaces)
	}
	return err
}

// checkLinks refuses another system that cannot run on the links, or with the processes, of the flags.
func (o *Options) checkLinks(peer bench.SystemInfo) error {
	if flag := o.firstOf("rtt", "bandwidth"); flag != "" && peer.Direct != "" && len(o.faults) == 0 {
		return cli.Usagef("--%s and --peer %s: expected another system: %s", flag, peer.Name, peer.Direct)
	}
	n := o.Dimensions.Processes
	if !slices.Equal(n, []int{peerProcesses}) && (!peer.AnyNumber || len(o.faults) > 0) {
		return cli.Usagef("--peer %s and --processes %v: expected %d, as its driver has",
			peer.Name, n, peerProcesses)
	}
	return nil
}
