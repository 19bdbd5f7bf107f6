package sim

import (
	"math"
	"slices"

	"paxon/process"
	"paxon/register"
)

// suffixLog has the READALLs that were invoked. An acceptor merges its promises, so each of them counts as
// a read of every instance that any of them has asked for.
type suffixLog struct {
	rounds []register.Round // In ascending order, each once.
	from   register.Instance
}

// highest is the highest round in which a READALL reads instance l, zero if there is none.
func (s *suffixLog) highest(l register.Instance) register.Round {
	if len(s.rounds) == 0 || l < s.from {
		return register.Round{}
	}
	return s.rounds[len(s.rounds)-1]
}

func (p *Properties) suffixInvoked(by process.ID, f register.SuffixInvoked) {
	s := &p.suffix
	if len(s.rounds) == 0 || f.From < s.from {
		s.from = f.From
	}
	include(&s.rounds, f.Round, register.Round.Compare)
	for l, r := range p.registers {
		if l >= f.From {
			r.readingAll.begin(by, r.barsReads)
		}
	}
}

// suffixEmpty checks a read that was invoked with the READALL, and commits ⊥ now.
func (p *Properties) suffixEmpty(by process.ID, f register.SuffixEmpty) {
	r := p.register(f.Instance)
	read := Observation{Kind: ReturnRead, Process: by, Instance: f.Instance, Round: f.Round, OK: true}
	p.registerReturned(r, read, r.readingAll.end(by))
}

// HighestReadAll is the highest round in which a READALL was invoked, zero if there is none. A proposer of
// the season vertical begins such rounds by itself.
func (m *Monitor) HighestReadAll() register.Round { return m.seen.suffix.highest(math.MaxUint64) }

// ReadAllIn reports whether a READALL was invoked in round k.
func (m *Monitor) ReadAllIn(k register.Round) bool { return slices.Contains(m.seen.suffix.rounds, k) }
