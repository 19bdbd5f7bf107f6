package bench

import (
	"math/rand/v2"
	"time"
)

// pace says when the messages of one broadcaster are due in an open loop.
type pace struct {
	next time.Duration // When the next message is due.

	// Times are in nanoseconds, with fractions. An even pace has the time of its first message and the
	// interval. A random one has the time of the next message and the mean interval.
	first, interval float64
	count           uint64     // Messages before the next.
	random          *rand.Rand // Nil for an even pace.
}

// pace is that of the index-th of so many broadcasters. The seed is for random times.
func (s Setting) pace(index, of int, seed uint64) *pace {
	if s.Poisson {
		return poissonPace(s.Rate/float64(of), rand.New(rand.NewPCG(seed, uint64(index))))
	}
	return evenPace(s.Rate, index, of)
}

// evenPace spreads a rate over so many broadcasters, the index-th of which is shifted so that they take
// turns.
func evenPace(rate float64, index, of int) *pace {
	interval := float64(time.Second) / rate
	p := &pace{first: interval * float64(index), interval: interval * float64(of)}
	p.next = time.Duration(p.first)
	return p
}

// poissonPace has messages due like those of many clients who do not know of each other. The times between
// them are exponentially distributed.
func poissonPace(rate float64, random *rand.Rand) *pace {
	p := &pace{interval: float64(time.Second) / rate, random: random}
	p.advance()
	return p
}

// advance goes on to the next message. The conversions keep a processor that multiplies and adds in one step
// from a result of its own.
func (p *pace) advance() {
	p.count++
	if p.random != nil {
		p.first += float64(p.random.ExpFloat64() * p.interval)
		p.next = time.Duration(p.first)
		return
	}
	p.next = time.Duration(p.first + float64(float64(p.count)*p.interval))
}

// maxPause bounds a pause, so that a load hears of its end.
const maxPause = 20 * time.Millisecond
