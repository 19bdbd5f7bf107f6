package walk

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"paxon/internal/tooling/bandwidth"
	"paxon/seasons/catalog"
	"paxon/sim/shrink"
)

// Subject is what a cluster runs.
type Subject string

// The subjects of a walk.
const (
	Broadcast Subject = "plain broadcast"
	Machine   Subject = "a machine"
	Store     Subject = "the store (ordered)"
	// Registers is the store on CASPaxos. It has no leader, history or machine, so it has rules of its own.
	// Of a Setting, it takes only Founders, Thin, Bursts and Snapshots.
	Registers Subject = "the store (registers)"
)

// Setting is the cluster that a walk begins with.
type Setting struct {
	Subject  Subject
	Variant  string // Empty for the default.
	Founders int
	// Retain sets small values of retainBytes and absentBytes, so that a Flood truncates the history.
	Retain bool
	// Tended gives each process a name, and each replica of a machine a job. Newcomers join by themselves,
	// and links are cut. A Restore at a start takes seconds.
	Tended bool
	// Slow makes an image of a machine take longer than replaceAfter.
	Slow bool
	// Durable makes a machine store its state itself.
	Durable bool
	// Thin is the rate of each uplink and downlink, or 0. With it, floods, images and retention are larger.
	Thin bandwidth.Rate
	// Bursts allows slow disks, and bursts of long writes on them.
	Bursts bool
	// Disks is the number of shared disks of a variant that needs them, by default one. They are real files,
	// and take most of the time of such a walk.
	Disks int
	// Snapshots takes a snapshot of each founder's disk during the founding, for a RollBack.
	Snapshots bool

	reckless bool // The operator ignores the assumptions of the variant.
	// These switch off a rule against outdated copies, which a RollBack must notice.
	unmarked  bool // No process tells its mark.
	unaccused bool // A proved copy forgets its accuser.
}

// Script is a walk that can be played again.
type Script struct {
	Setting
	Steps []Step
}

// String lists the steps for an operator.
func (s Script) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "   0. start %d founders of %s", s.Founders, s.Subject)
	words := Step.String
	if s.Subject == Registers {
		words = Step.onRegisters
	} else {
		fmt.Fprintf(&b, ", variant %s", cmp.Or(s.Variant, catalog.Default))
	}
	if s.Retain {
		fmt.Fprintf(&b, ", retainBytes %d, absentBytes %d", retainBytes, absentBytes)
	}
	if s.Disks > 0 {
		fmt.Fprintf(&b, ", %d shared disks", s.Disks)
	}
	if s.Durable {
		b.WriteString(", Durable")
	}
	if s.Tended {
		fmt.Fprintf(&b, ", with names, replaceAfter %v, slow images: %t", replaceAfter, s.Slow)
	}
	if s.Thin > 0 {
		fmt.Fprintf(&b, ", on links of %v", s.Thin)
	}
	if s.Thin > 0 && s.Subject != Registers {
		fmt.Fprintf(&b, ", with all sizes times %d", thinScale)
	}
	for i, step := range s.Steps {
		fmt.Fprintf(&b, "\n  %2d. %s", i+1, words(step))
	}
	return b.String()
}

// Property is one of those in the comment of the package.
type Property string

// The properties of a walk.
const (
	OneOrder   Property = "OW1 One order"
	Serves     Property = "OW2 Serves"
	AsAsked    Property = "OW3 As asked"
	Ends       Property = "OW4 Ends"
	Runs       Property = "OW5 Runs"
	Voters     Property = "OW6 Voters"
	Spared     Property = "OW7 Spared"
	Able       Property = "OW8 Able"
	Terms      Property = "OW9 Terms"
	Moves      Property = "OW10 Moves"
	Once       Property = "OW11 Once"
	Unhindered Property = "OW12 Unhindered"
	Ready      Property = "OW15 Ready"
	Paced      Property = "OW16 Paced"
	Walks      Property = "OW20 Walks"
)

// Failure is a property that a walk has broken.
type Failure struct {
	Property Property
	What     string
	// Details has the status and the last log lines of each process.
	Details string
}

func (f *Failure) Error() string { return fmt.Sprintf("%s: %s", f.Property, f.What) }

// Draw takes the walk of a seed. It returns the steps up to the failure, which is nil if there is none.
// A variant that is not empty replaces the drawn one. A machine then replaces the store, which has none.
func Draw(t *testing.T, seed uint64, variant string) (Script, *Failure) {
	t.Helper()
	d, s := begin(seed, variants(), variant)
	next := d.keepingMachines(seed)
	s.Snapshots = seed%6 == 5 || seed%12 == 8
	if s.Snapshots {
		next = next.with(seed, rollBackStream, (*drawer).rollBack)
	}
	if seed%12 == 10 {
		next = next.with(seed, degradeStream, (*drawer).degrade)
	}
	return judgeSteps(play(t, s, withRescue(seed, next)))
}

// judgeSteps adds OW20 to the result of a drawn walk.
func judgeSteps(played Script, f *Failure) (Script, *Failure) {
	if f != nil || len(played.Steps) > 0 {
		return played, f
	}
	const what = "the walk has taken no step: expected one at least: see what left_out.go leaves out"
	return played, &Failure{Property: Walks, What: what}
}

// begin draws the setting of a seed. Its variant is the wanted one, or else one of some.
func begin(seed uint64, bySeason map[string][]string, wanted string) (*drawer, Setting) {
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, 0))}
	var s Setting
	switch {
	case seed%100 >= 90:
		s = d.rotting()
	case seed%12 == 2:
		s = d.slowDisks(d.setting())
	case seed%12 == 9:
		s = d.slowDisks(d.tendedSetting())
	case seed%3 == 0:
		s = d.thin(seed, d.tendedSetting())
	case seed%6 == 1:
		s = d.maintained()
	case seed%12 == 4:
		s = d.filling()
	default:
		s = d.thin(seed, d.setting())
	}
	return d, vary(seed, s, bySeason, wanted)
}

// Play carries out a script. It returns the steps that were possible, up to the failure.
func (s Script) Play(t *testing.T) (Script, *Failure) {
	t.Helper()
	return play(t, s.Setting, (&drawer{ahead: s.Steps}).next)
}

// shortenPlays bounds the plays of each of the two passes of Shorten.
const shortenPlays = 150

// Shorten returns the fewest steps of a failed script that break the same property, and their failure. It
// returns its arguments if the failure does not come again.
func (s Script) Shorten(t *testing.T, f *Failure) (Script, *Failure) {
	t.Helper()
	fails := func(candidate Script) bool {
		played, again := candidate.Play(t)
		if again == nil || again.Property != f.Property {
			return false
		}
		s, f = played, again
		return true
	}
	for range 2 { // A simpler setting may need fewer steps, and a play may miss a failure of timing.
		task := shrink.Task[Step]{
			Schedule: s.Steps, Budget: shortenPlays, Simpler: simpler,
			Play: func(steps []Step) ([]Step, bool) {
				failed := fails(Script{s.Setting, steps})
				return s.Steps, failed
			},
		}
		_, _, _ = task.Minimal() // The function fails has kept the result, if there is one.
		for _, simplify := range []func(*Setting){
			func(s *Setting) { s.Variant = "" },
			func(s *Setting) { s.Retain = false },
			func(s *Setting) { s.Slow = false },
			func(s *Setting) { s.Thin = 0 },
			func(s *Setting) { s.Founders = min(s.Founders, 3) },
		} {
			candidate := s
			if simplify(&candidate.Setting); candidate.Setting != s.Setting {
				fails(candidate)
			}
		}
	}
	return s, f
}

// simpler lists the step without its options.
func simpler(s Step) []Step {
	patient, anywhere, idle := s, s, s
	patient.Haste, anywhere.At, idle.Busy = 0, 0, 0
	return slices.DeleteFunc([]Step{patient, anywhere, idle}, func(other Step) bool { return other == s })
}

// play takes steps in a bubble of virtual time, until next has no more.
func play(t *testing.T, s Setting, next source) (played Script, f *Failure) {
	t.Helper()
	played.Setting = s
	synctest.Test(t, func(t *testing.T) {
		o := newOperator(t, s)
		defer func() {
			if o.site != nil { // An unknown variant ends the test before there is one.
				f = o.trial.end(recover(), o.describe, o.close)
			}
		}()
		o.found(s.Founders, nil)
		o.judge(true)
		for step, more := next(o); more; step, more = next(o) {
			if o.look(); o.can(step) {
				played.Steps = append(played.Steps, step)
				o.take(step)
			}
		}
		o.heal()
	})
	return played, f
}
