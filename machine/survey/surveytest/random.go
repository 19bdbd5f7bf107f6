package surveytest

import (
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// The calls of a random run.
const (
	writes = 40
	reads  = 150
	stops  = 3
)

// Random does one run with faults. The variant must come from survey.With. No user broadcasts after the
// faults have healed. The trace may be nil.
func Random(v seasons.Variant, processes int, seed uint64, trace *sim.Trace) (*Cluster, *sim.Violation) {
	config := sim.UsualConfig(v, processes)
	storm := sim.NewStorm(config, seed, trace)
	storm.FailOver()
	if v.Disks {
		storm.ShareDisks()
	}
	c := newCluster(storm.World, v, storm.Options())
	within := func(d time.Duration) time.Duration { return time.Duration(storm.Random.Int64N(int64(d))) }
	draw := func(times int, do func(p process.ID)) {
		for range times {
			c.At(within(config.Duration), func() { do(process.ID(1 + storm.Random.IntN(processes))) })
		}
	}
	draw(writes, c.Write)
	draw(reads, c.Read)
	draw(storm.Random.IntN(stops), func(p process.ID) { c.Stop(p, within(config.Duration/2)) })
	storm.Run()
	for _, p := range c.All() {
		c.Read(p)
	}
	violation := c.finish()
	return c, violation
}
