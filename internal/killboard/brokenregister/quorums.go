package brokenregister

import (
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
)

// links are those of the registers.
type links = retransmit.Net[register.Message]

// sound makes the registers of Fig. 12, which the flaws wrap.
func sound(h seasons.Host, net links, c register.Config) register.Array {
	return register.New(net, process.DiskOf[register.Copy](h.Store, 0), c)
}

// enough makes sound registers with another quorum rule.
func enough(rule func(reading bool, members, acked int) bool) registertest.Factory {
	return func(h seasons.Host, net links, c register.Config) register.Array {
		c.Enough = func(reading bool, members, acked []process.ID) bool {
			return rule(reading, len(members), len(acked))
		}
		return sound(h, net, c)
	}
}

// minority commits after one answer.
func minority() registertest.Factory {
	return enough(func(_ bool, _, acked int) bool { return acked >= 1 })
}

// halfQuorum commits after n/2 answers, which is no majority if n is even.
func halfQuorum() registertest.Factory {
	return enough(func(_ bool, members, acked int) bool { return acked >= members/2 })
}

// oneReads waits for a majority with writes only.
func oneReads() registertest.Factory {
	return enough(func(reading bool, members, acked int) bool {
		return reading || acked >= process.Majority(members)
	})
}

// chance waits for a majority or for one answer more, by the random order of a map.
func chance() registertest.Factory {
	return enough(func(_ bool, members, acked int) bool {
		for more := range map[int]bool{0: true, 1: true} {
			return acked >= process.Majority(members)+more
		}
		return false
	})
}

// forgetfulCopy has the registers of Fig. 5 in Winter: a process that restarts without its state answers as
// if it had never promised or written.
func forgetfulCopy(_ seasons.Host, net links, c register.Config) register.Array {
	return register.NewCrashStop(net, c)
}

// deafToRestarts does not repeat a request that a process had received before it crashed.
func deafToRestarts(h seasons.Host, net links, c register.Config) register.Array {
	return deaf{sound(h, net, c)}
}

type deaf struct{ register.Array }

func (deaf) Restarted(process.ID) {}
