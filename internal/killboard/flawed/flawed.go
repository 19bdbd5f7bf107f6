package flawed

import (
	"cmp"
	"fmt"
	"strings"
	"sync"

	"paxon/conformance"
	"paxon/seasons"
	"paxon/sim"
)

// Prefix begins the names of variants that are flawed.
const Prefix = "broken/"

// Composition is a variant with a flaw, and the runs that show it.
type Composition struct {
	conformance.Flaw
	// Variant is the broken composition. Its name is Prefix and that of the flaw.
	Variant seasons.Variant
	// Sound names the composition without the flaw, if that is one of the Paxos family.
	Sound string
	// Processes is how many processes it takes to show the flaw.
	Processes int
	// Narrow, if not nil, restricts the default runs to those that show the flaw sooner.
	Narrow func(c *sim.Config)
	// Seeds is how many seeds, from 0 on, are enough to show it. It is 0 if only a script or a search does.
	Seeds uint64
	// Script, if not nil, plays a schedule that shows a flaw which random runs hardly ever meet. It returns
	// the first violation, or nil.
	Script func(v seasons.Variant) *sim.Violation
}

// Config is the runs that show the flaw.
func (c Composition) Config() sim.Config {
	config := sim.DefaultConfig(c.Variant, c.Processes)
	if c.Variant.Liars != nil {
		config.Liars = c.Variant.Liars(c.Processes)
	}
	if c.Narrow != nil {
		c.Narrow(&config)
	}
	return config
}

// Kills says whether a run has violated a property that the flaw breaks.
func (c Composition) Kills(r sim.Result) bool {
	return r.Violation != nil && c.Breaks(r.Violation.Property)
}

// family makes some of the compositions. It makes them anew at each call, so that runs share nothing.
type family func() []Composition

func families() []family {
	return []family{
		paxos, broadcasts, ofWinter, ofSummer, ofFall, ofQuorums, ofMulti, ofThrifty, ofVotes, ofRoles,
		ofGeneralized, ofCheap, ofVertical, ofMembers, ofGrant, ofByzantine, ofMencius, ofRaft, ofFailover,
		ofLines, ofPreorders, ofChain, ofHost,
	}
}

// All lists the compositions.
func All() (all []Composition) {
	for _, f := range families() {
		for _, c := range f() {
			all = append(all, c.complete())
		}
	}
	return all
}

func (c Composition) complete() Composition {
	c.Variant.Name, c.Processes = Prefix+c.Name, cmp.Or(c.Processes, 3)
	c.Variant = c.Variant.WithAnyQuorums().WithStrictChecks()
	return c
}

// found has the family of each name that ByName has met, because composing all takes milliseconds.
var found sync.Map //nolint:gochecknoglobals // It changes no result.

// ByName finds a composition, with Prefix or without.
func ByName(name string) (Composition, error) {
	var names []string
	bare, candidates := strings.TrimPrefix(name, Prefix), families()
	if f, known := found.Load(bare); known {
		candidates = []family{f.(family)}
	}
	for _, f := range candidates {
		for _, c := range f() {
			found.Store(c.Name, f)
			if c.Name == bare {
				return c.complete(), nil
			}
			names = append(names, Prefix+c.Name)
		}
	}
	return Composition{}, fmt.Errorf("unknown broken variant %q: expected one of %s", name,
		strings.Join(names, ", "))
}

// Find finds a variant by its name in a schedule. It asks sound for a name without Prefix.
func Find(name string, sound func(name string) (seasons.Variant, error)) (seasons.Variant, error) {
	if !strings.HasPrefix(name, Prefix) {
		return sound(name)
	}
	c, err := ByName(name)
	return c.Variant, err
}

// flaw says what is broken.
func flaw(name, broken, source string, properties []string) conformance.Flaw {
	return conformance.Flaw{Name: name, Broken: broken, Source: source, Properties: properties}
}

// safety is the properties that break when a register or consensus forgets or confuses values.
func safety() []string {
	return []string{
		sim.ConsensusAgreement, sim.TotalOrder, sim.WriteCommit, sim.ReadWriteCommit,
	}
}

// compose composes seasons that do not contradict each other.
func compose(parts ...seasons.Season) seasons.Variant {
	v, err := seasons.Compose(parts...)
	if err != nil {
		panic("flawed: " + err.Error())
	}
	return v
}
