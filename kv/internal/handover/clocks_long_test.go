//go:build long

package handover_test

import (
	"testing"
	"time"

	"paxon/kv"
	"paxon/process"
)

func TestKV9OneWrongClockIsOverruled(t *testing.T) {
	for name, o := range map[string]outage{
		"none":                     {starting: []process.ID{2, 3}},
		"the setter's is behind":   {before: [4]time.Duration{1: -year / 2}, starting: []process.ID{1, 2, 3}},
		"the setter's is ahead":    {before: [4]time.Duration{1: year}, starting: []process.ID{1, 2, 3}},
		"one of three jumps ahead": {after: [4]time.Duration{3: year}, starting: []process.ID{3, 2, 1}},
		"one of three falls back":  {after: [4]time.Duration{3: -year}, starting: []process.ID{3, 2, 1}},
	} {
		t.Run(name, func(t *testing.T) { each(t, o.endure) })
	}
}

func TestKV1ClocksThatJumpTogetherEndNoKeyOfARunningStore(t *testing.T) {
	each(t, func(s *store) {
		<-time.After(2 * time.Second)
		s.set("lock", kv.Value{TTL: ttl, Mark: s.expiry[1].Mark()})
		s.wrong.Store(&[4]time.Duration{0, time.Hour, time.Hour, time.Hour})
		s.endsAt(time.Now().Add(ttl), 2*time.Second)
	})
}
