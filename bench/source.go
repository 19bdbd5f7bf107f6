package bench

import (
	"fmt"
	"math/rand/v2"
	"strconv"

	"paxon/bench/internal/keys"
	"paxon/bench/internal/model"
	"paxon/process"
)

// source makes the messages of one broadcaster, for real runs and for simulated ones: when each is due, and
// what it is. The same seed gives every variant the same messages.
//
// If the broadcasters have different shares, each draws the messages of the whole cluster from the same
// random numbers, and keeps its own.
type source struct {
	setting Setting
	self    process.ID
	number  int     // Which load of the measurement it is, from 0.
	pace    *pace   // Nil in a closed loop.
	shares  *shares // Nil if they are equal.
	payload Payload

	random, ofPayload *rand.Rand
	keys              keys.Chooser

	next          model.Request // Without its payload.
	key           uint64        // Of next, if the Mix has Keys.
	hot           bool          // The key of next is the hot one instead.
	writes, reads uint64        // Those that were taken.
}

// newSource makes the source of the index-th of some broadcasters.
func newSource(s Setting, at []process.ID, index int, divided *shares, seed uint64, payload Payload) *source {
	const forChoices, forPayloads = 1 << 32, 2 << 32 // The streams below are for the pace.
	turn, turns := index, len(at)
	if divided != nil {
		turn, turns = 0, 1
	}
	made := &source{
		setting: s, self: at[index], number: index, shares: divided, payload: payload,
		random:    rand.New(rand.NewPCG(seed, forChoices+uint64(turn))),
		ofPayload: rand.New(rand.NewPCG(seed, forPayloads+uint64(index))),
		keys:      keys.NewChooser(s.Mix.Distribution, s.Mix.Keys),
	}
	if s.Rate > 0 {
		made.pace = s.pace(turn, turns, seed)
	}
	made.seek()
	return made
}

// take returns the next message, and writes a write into a payload of the setting's size. A simulation gives
// no payload for messages that are all alike.
func (s *source) take(payload []byte) (taken model.Request, err error) {
	taken = s.next
	switch {
	case taken.Skip:
	case taken.Read:
		taken.Key = s.keyName()
		s.reads++
	default:
		taken.Payload, err = payload, s.write(payload)
		s.writes++
	}
	s.advance()
	return taken, err
}

// advance drops the next message.
func (s *source) advance() {
	if s.pace != nil {
		s.pace.advance()
	}
	s.seek()
}

// seek draws until a message is one of this broadcaster. That may never happen, so after many draws it leaves
// a message that is to be skipped.
func (s *source) seek() {
	const mostDraws = 1 << 10
	if s.shares == nil && !s.setting.Mix.Keyed {
		return
	}
	for draws := 1; s.draw() != s.self; draws++ {
		s.next.Skip = draws == mostDraws
		if s.next.Skip {
			return
		}
		s.pace.advance()
	}
}

// draw chooses the next message, and returns its broadcaster.
func (s *source) draw() process.ID {
	mix := s.setting.Mix
	s.next, s.hot = model.Request{Read: s.happens(mix.Reads)}, s.happens(mix.Conflicts)
	if mix.Keys > 0 {
		s.key = s.keys.Next(s.random.Float64(), uint64(mix.Keys))
	}
	if s.shares == nil {
		return s.self
	}
	now := s.shares.stageAt(s.pace.next)
	if !mix.Homed {
		return now.pick(s.random.Float64())
	}
	home := now.pick((float64(s.key) + 0.5) / float64(mix.Keys))
	if s.happens(mix.Locality) {
		return home
	}
	for {
		if other := s.random.IntN(s.setting.Processes); (other-memberOf(home))%s.shares.Places != 0 {
			return idOf(other)
		}
	}
}

func (s *source) happens(percent float64) bool { return 100*s.random.Float64() < percent }

// write makes the payload of the next message.
func (s *source) write(payload []byte) error {
	if !s.setting.Mix.Keyed {
		if payload != nil {
			writeNumber(payload, s.number, s.writes)
		}
		return nil
	}
	var text []byte
	if s.payload != nil {
		text = s.payload(s.keyName(), s.self, s.ofPayload)
	} else {
		text = []byte("write " + s.keyName() + " ")
	}
	body := payload[:s.setting.numberAt()]
	for i := copy(body, text); i < len(body); i++ {
		body[i] = ' '
	}
	writeNumber(payload[len(body):], s.number, s.writes)
	seal(payload)
	if len(text) > len(body) {
		return wrong("size", len(payload),
			fmt.Sprintf("at least %d bytes, for a payload of this program", len(text)+sealSize))
	}
	return nil
}

func (s *source) keyName() string {
	switch {
	case s.hot:
		return "hot"
	case s.setting.Mix.Keys > 0:
		return strconv.FormatUint(s.key, 10)
	case s.next.Read:
		return "cold"
	}
	return fmt.Sprintf("%v.%d", s.self, s.writes)
}
