package roster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// mistake changes a variant that has its reads already.
type mistake func(v *seasons.Variant)

// onceBuilt changes the part, or what it offers to the reads.
func onceBuilt(change func(p *part, offered *seasons.Reading)) mistake {
	return func(v *seasons.Variant) {
		sound := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			built := sound(h, parts)
			change(seasons.Meet[part](h), seasons.Meet[seasons.Reading](h))
			return built
		}
	}
}

// misreading changes the messages of one type before the part gets them.
func misreading[M message](change func(p *part, from process.ID, m *M)) mistake {
	return func(v *seasons.Variant) {
		own := v.Own[0].(seasons.OwnPart[message])
		sound := own.New
		own.New = func(h seasons.Host, net retransmit.Net[message]) seasons.Receiver[message] {
			return misreader[M]{sound(h, net).(*part), change}
		}
		v.Own[0] = own
	}
}

type misreader[M message] struct {
	*part
	change func(p *part, from process.ID, m *M)
}

func (r misreader[M]) Receive(from process.ID, m message) bool {
	if changed, is := m.(M); is {
		r.change(r.part, from, &changed)
		m = changed
	}
	return r.part.Receive(from, m)
}

// wrongKeys is a lease with another UndecidedFor.
type wrongKeys struct {
	*part
	undecided func(p *part, key string) register.Instance
}

func (w wrongKeys) UndecidedFor(key string) (register.Instance, bool) {
	_, holds := w.threshold()
	return w.undecided(w.part, key), holds
}

func forKey(undecided func(p *part, key string) register.Instance) mistake {
	return onceBuilt(func(p *part, offered *seasons.Reading) { offered.Lease = wrongKeys{p, undecided} })
}

// after returns the instance after the last open one whose value is wanted, and at least the threshold.
func (p *part) after(wanted func(v register.Value) bool) register.Instance {
	l, _ := p.threshold()
	for i := max(l, p.log.Next()); i < p.unused(); i++ {
		if wanted(p.value(i)) {
			l = i + 1
		}
	}
	return l
}

func mistakesOfLeases() map[string]mistake {
	return map[string]mistake{
		"counts from the grant": misreading(func(p *part, _ process.ID, m *grant) {
			m.To.At = p.clock.Now()
		}),
		"lasts too long": misreading(func(p *part, _ process.ID, m *grant) {
			m.To.At += p.duration / 2
		}),
		"overlooks a break": misreading(func(p *part, from process.ID, m *grant) {
			if last, had := p.grants[from]; had {
				m.Unused = last.Unused
			}
		}),
		"commits with a majority": misreading(func(_ *part, _ process.ID, m *vote) { m.Holders = nil }),
		"forgets its grants":      onceBuilt(func(p *part, _ *seasons.Reading) { clear(p.promised) }),
	}
}

func mistakesOfKeys() map[string]mistake {
	return map[string]mistake{
		"looks at no value": forKey(func(p *part, _ string) register.Instance {
			return p.after(func(register.Value) bool { return false })
		}),
		"takes the first write": forKey(func(p *part, key string) register.Instance {
			writing := 0
			return p.after(func(v register.Value) bool {
				if !writes(v, key) {
					return false
				}
				writing++
				return writing == 1
			})
		}),
		"takes the first message": forKey(func(p *part, key string) register.Instance {
			return p.after(func(v register.Value) bool {
				batch := tob.Scan(v)
				return batch.Next() && survey.Writes(batch.Payload(), key)
			})
		}),
		"ignores unknown payloads": forKey(func(p *part, key string) register.Instance {
			return p.after(func(v register.Value) bool { return writes(v, key) && !writes(v, "another") })
		}),
		"is one short": forKey(func(p *part, key string) register.Instance {
			l, _ := p.UndecidedFor(key)
			return max(l, 1) - 1
		}),
		"trusts a value of an older round": forKey(func(p *part, key string) (l register.Instance) {
			end, _ := p.Undecided()
			for i := p.log.Next(); i < end; i++ {
				if v := p.value(i); len(v) == 0 || writes(v, key) {
					l = i + 1
				}
			}
			return l
		}),
	}
}

// The scripts alone find each mistake, whatever the duration is.
func TestScriptsFindMistakes(t *testing.T) {
	for _, mistakes := range []map[string]mistake{mistakesOfLeases(), mistakesOfKeys()} {
		for name, plant := range mistakes {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				for _, d := range []time.Duration{200 * time.Millisecond, Default} {
					v := survey.With(compose(t, d))
					plant(&v)
					a := conformance.Assumptions{Processes: 3, Layers: []string{conformance.Script}}
					require.ErrorContains(t, surveytest.Check(v, a), surveytest.Latest, d)
				}
			})
		}
	}
}
