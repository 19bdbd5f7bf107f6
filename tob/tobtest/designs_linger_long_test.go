//go:build long

package tobtest_test

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// linger is a sequencer that waits some ticks for more messages, and then proposes all, as Kafka does.
type linger struct {
	tob.Leading
	clock process.Clock
	tick  time.Duration
	ticks int

	waited int // Ticks.
	armed  bool
}

func lingering(ticks int, tick time.Duration) seasons.Season {
	apply := func(v seasons.Variant) seasons.Variant {
		regular := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			parts.Sequencer = &linger{clock: h.Clock, tick: tick, ticks: ticks}
			return regular(h, parts)
		}
		return v
	}
	return seasons.Season{Name: "linger", Takes: []seasons.Claim{seasons.Sequencing}, Apply: apply}
}

func (l *linger) Turn(log tob.Log) {
	l.Tend(log)
	log.Forward()
	switch {
	case !log.Leads():
	case l.waited == l.ticks:
		proposeAll(log)
		if !log.Waits() {
			l.waited = 0
		}
	case log.Waits() && !l.armed:
		l.armed = true
		l.clock.After(l.tick, func() {
			l.armed = false
			l.waited++
		})
	}
}

func proposeAll(log tob.Log) {
	for instance := log.Free(); instance != 0; instance = log.Free() {
		batch := log.Take(tob.All, log.Limits().Batch)
		if len(batch) == 0 {
			return
		}
		log.Propose(instance, log.Round(instance, register.Round{}), batch)
	}
}
