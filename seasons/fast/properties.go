package fast

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// The names of the properties: see the package comment.
const (
	OneOffer    = "FP1 One offer"
	OneRecovery = "FP2 One recovery"
)

// offers is the fact that a process offers in an instance. It knows all instances below next as decided.
type offers struct {
	incarnation    process.Incarnation
	instance, next register.Instance
}

// recovers is the fact that an acceptor which suspects no acceptor picks a value for RecoveryRound.
type recovers struct {
	instance register.Instance
	value    string
}

func (f offers) String() string   { return fmt.Sprintf("offers(L%d)", f.instance) }
func (f recovers) String() string { return fmt.Sprintf("recovers(L%d)", f.instance) }

func (offers) Judge() process.Judge   { return lastOffers{} }
func (recovers) Judge() process.Judge { return recoveries{} }

// lastOffers judges FP1.
type lastOffers map[process.ID]offers

func (lastOffers) Checks(process.Fact) []string { return []string{OneOffer} }

func (j lastOffers) See(p process.ID, seen process.Fact, fail func(property, format string, args ...any)) {
	f, _ := seen.(offers)
	if last := j[p]; last.incarnation == f.incarnation && last.instance >= f.next {
		fail(OneOffer, "%v offers in L%d while its offer in L%d is in flight", p, f.instance, last.instance)
	}
	j[p] = f
}

// recoveries judges FP2.
type recoveries map[register.Instance]string

func (recoveries) Checks(process.Fact) []string { return []string{OneRecovery} }

func (j recoveries) See(p process.ID, seen process.Fact, fail func(property, format string, args ...any)) {
	f, _ := seen.(recovers)
	if other, picked := j[f.instance]; picked && other != f.value {
		fail(OneRecovery, "L%d: %v picks %v, but %v was picked before, and no acceptor was suspected",
			f.instance, p, register.Value(f.value), register.Value(other))
	}
	j[f.instance] = f.value
}
