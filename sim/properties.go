package sim

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/internal/tooling/scope"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Properties checks the properties of all parts, one observation after the other. It keeps the first
// violation. Its state is a function of the observations.
type Properties struct {
	registers map[register.Instance]*registerLog
	consensus map[register.Instance]*consensusLog
	suffix    suffixLog
	broadcast *broadcastLog
	stable    *stableLog                  // Nil without a Preorder.
	judges    map[[2]string]process.Judge // By the package and the name of their type.
	byzantine byzantineLog
	violation *Violation
	checked   process.Derived[scope.Names]
	declared  process.Derived[[]string] // Variant.Properties.
	// apart says whether two read quorums, or two write quorums, of some members need not meet. With nil
	// they do. No members stands for the founders.
	apart   func(members uint64) (reads, writes bool)
	relaxed relaxed
	// conflicts is Variant.Conflict.
	conflicts func(a, b []byte) bool
	// each hears of every violation, with the values that its detail names. Then none is kept. It may be nil.
	each func(v Violation, named []any)

	// Only, if not empty, is the only property that is checked.
	Only string
}

// NewProperties makes properties of a number of processes that have done nothing yet.
func NewProperties(processes int) *Properties {
	return &Properties{
		registers: map[register.Instance]*registerLog{},
		consensus: map[register.Instance]*consensusLog{},
		judges:    map[[2]string]process.Judge{},
		broadcast: newBroadcastLog(processes),
	}
}

// Violation is the first violation seen, nil if none was.
func (p *Properties) Violation() *Violation { return p.violation }

// See takes the next observation.
func (p *Properties) See(o Observation) {
	if p.byzantine.tolerated > 0 && p.seeByzantine(o) {
		return
	}
	switch o.Kind {
	case InvokeRead, InvokeWrite:
		if p.register(o.Instance).invoked(o); p.relaxed.roundless {
			p.fail(ConsensusTermination, "L%d: %v uses a register, but the variant relaxes NoRounds or "+
				"NoProposes", o.Instance, o.Process)
		}
	case ReturnRead, ReturnWrite:
		r := p.register(o.Instance)
		p.registerReturned(r, o, r.underWay.end(o.Process))
	case InvokePropose:
		p.proposed(p.instance(o.Instance), o)
	case ReturnPropose:
		p.proposeReturned(p.instance(o.Instance), o)
	case Broadcast:
		p.broadcast.begun(o)
	case BroadcastEnds:
		p.broadcastEnded(o)
	case Deliver:
		p.delivered(o.Process, o.Instance, o.Value)
	case Recovered:
		p.recovered(o.Process, o.Instance)
	case Other:
		if n, is := o.Of.(Noted); is {
			p.noted(o.Process, n.Fact)
		}
	}
}

// noted takes a fact. Those of READALL belong to the register's properties.
func (p *Properties) noted(of process.ID, f process.Fact) {
	switch f := f.(type) {
	case register.SuffixInvoked:
		p.suffixInvoked(of, f)
	case register.SuffixEmpty:
		p.suffixEmpty(of, f)
	case uses:
		p.used(of, f)
	case Learns:
		p.learned(of, f)
	case watchesStable:
		p.stable = cmp.Or(p.stable, &stableLog{at: map[process.ID]map[stable]bool{}})
	case stable:
		p.becameStable(of, f)
	case Carries:
		p.broadcast.carries = true
	case Skips:
		p.skipped(of, f.To)
	default:
		p.judge(of, f)
	}
}

func (p *Properties) fail(property, format string, args ...any) {
	p.violate(Violation{Property: property}, format, args...)
}

// differ fails because one instance has two values.
func (p *Properties) differ(property string, one, other register.Value, format string, args ...any) {
	values := [2]string{tob.Describe(one), tob.Describe(other)}
	p.violate(Violation{Property: property, Values: values}, format, args...)
}

func (p *Properties) violate(v Violation, format string, args ...any) {
	if p.violation != nil || p.Only != "" && p.Only != v.Property {
		return
	}
	v.Detail = fmt.Sprintf(format, args...)
	if p.each != nil {
		p.each(v, args)
		return
	}
	p.violation = &v
}

// underWay has the operations in flight, each with the highest round that had committed before it was
// invoked. They are in ascending order of the processes. An operation before which no round had committed
// is left out.
type underWay []invocation

type invocation struct {
	process process.ID
	before  register.Round
}

func (u *underWay) find(p process.ID) (i int, found bool) {
	return slices.BinarySearchFunc(*u, p, func(i invocation, p process.ID) int {
		return cmp.Compare(i.process, p)
	})
}

func (u *underWay) begin(p process.ID, before register.Round) {
	u.end(p)
	if !before.IsZero() {
		i, _ := u.find(p)
		*u = slices.Insert(*u, i, invocation{p, before})
	}
}

func (u *underWay) end(p process.ID) (before register.Round) {
	i, found := u.find(p)
	if !found {
		return register.Round{}
	}
	before = (*u)[i].before
	*u = slices.Delete(*u, i, i+1)
	return before
}

// entry is the value of a key, which it makes at the first use.
func entry[K comparable, V any](all map[K]*V, key K) *V {
	v := all[key]
	if v == nil {
		v = new(V)
		all[key] = v
	}
	return v
}

// include adds a value to a list in ascending order, and reports whether it was there already.
func include[S ~[]T, T any](list *S, value T, compare func(a, b T) int) (known bool) {
	i, known := slices.BinarySearchFunc(*list, value, compare)
	if !known {
		*list = slices.Insert(*list, i, value)
	}
	return known
}
