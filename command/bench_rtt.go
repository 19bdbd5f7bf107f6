//go:build !js

package command

import (
	"fmt"

	"github.com/spf13/pflag"

	"paxon/bench/regions"
	"paxon/command/internal/benchcmd"
)

// addRoundTripFlags adds the flags for the links between processes.
func addRoundTripFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.StringVar(&o.RTT, "rtt", "", "put the processes into places: "+
		"this CSV `FILE` has the round trips between 2 to 20 of them, as a table or a list; "+
		"with --table wan, --scale is then 1 if not given, or simulated; "+
		fmt.Sprintf("--table regions takes up to %d", regions.MaxPlaces))
	f.StringSliceVar(&o.Bandwidths, "bandwidth", nil, "limit the uplink and the downlink of each process: "+
		"a `LIST` of rates such as 100Mbit and 1Gbit")
}
