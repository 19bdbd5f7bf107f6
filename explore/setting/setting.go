package setting

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/explore"
	"paxon/internal/tooling/scope"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Part is the part of a composition that is searched.
type Part string

// The parts.
const (
	Register  Part = "register"
	Consensus Part = "consensus"
	Broadcast Part = "broadcast"
	CASPaxos  Part = "caspaxos"
	Machine   Part = "machine"
)

// Bounds of a setting. Even much smaller searches do not end.
const (
	MaxProcesses = 9 // All namings of the symmetric ones are tried at each state.
	mostOfAll    = 9
)

// Setting is a search in words.
type Setting struct {
	// Variant names a composition, which may be one that is broken on purpose.
	Variant string
	// Catalog is where the variant is looked up, for a program with seasons of its own. Files do not
	// contain it.
	Catalog   *catalog.Catalog
	Part      Part
	Processes int
	// Rounds is how many rounds each process, from p1 on, has to operate on registers or to propose. For
	// total order broadcast it is a single number, the highest round that gets through.
	Rounds []int
	// Instances is the number of registers, or the highest instance that gets through.
	Instances           int
	Crashes, Recoveries int
	// AsPrinted restarts the rounds of consensus after a recovery, as Fig. 13 does: see trap 1
	// (docs/traps.md).
	AsPrinted bool
	// Timers says that timers fire, at any time.
	Timers bool
	// Broadcasts, Elections and Beats are those of explore.BroadcastBounds.
	Broadcasts, Elections, Beats []int
	// Together and Handed are those of explore.BroadcastBounds.
	Together, Handed int
	// Changes are the requests to the processes of CASPaxos, from p1 on, such as "append,delete;read". A
	// process with a list, even an empty one, is a proposer.
	Changes string
	// Members is how many processes, from p1 on, hold copies at first; 0 is for all. Quorums has the sizes
	// of a prepare and of an accept quorum; empty is for majorities.
	Members int
	Quorums []int
	// Waits is how often processes of CASPaxos continue after a conflict, together.
	Waits int
	// Scene is one of Scenes, and Machine one of Machines. Both are for the part Machine.
	Scene, Machine string
	// Property is the full name of the only property that is checked, empty for all.
	Property string
	// Without names the reductions that are switched off.
	Without []string
	// Reads is how many linearizable reads each process, from p1 on, does beside total order broadcast.
	Reads []int
	// Edit is a configuration that p1 proposes in total order broadcast, such as "members=124,window=1".
	// Members and Window are those before it; a Window of 0 is 1.
	Edit   string
	Window int
	// Liar and Views are those of explore.LiarBounds. They are for the consensus of a Byzantine variant.
	Liar  int
	Views []int
	// Suspicions is explore.Model.Suspicions. 0 is for the default of the variant, and NoSuspicions for none.
	Suspicions int
	// FixedRand is explore.Model.FixedRand.
	FixedRand bool
}

// NoSuspicions is Setting.Suspicions for a search in which no process suspects another.
const NoSuspicions = -1

// Config is the search of a setting, by one worker. The error says what is wrong with the setting.
func (s Setting) Config() (explore.Config, error) {
	m, err := s.model()
	if err != nil {
		return explore.Config{}, err
	}
	reductions := explore.AllReductions()
	for _, name := range s.Without {
		if err := without(&reductions, name); err != nil {
			return explore.Config{}, about("without", err)
		}
	}
	if err := s.checkSuspicions(); err != nil {
		return explore.Config{}, about("suspicions", err)
	}
	m.Timers, m.Suspicions = m.Timers || s.Timers, max(0, cmp.Or(s.Suspicions, m.Suspicions))
	m.FixedRand = m.FixedRand || s.FixedRand
	return explore.Config{
		Model: m, Reductions: reductions, Property: s.Property, Workers: 1,
	}, nil
}

func (s Setting) checkSuspicions() error {
	switch {
	case outside(NoSuspicions)(s.Suspicions):
		return fmt.Errorf("suspicions %d: expected 0 to %d", s.Suspicions, mostOfAll)
	case s.Suspicions > 0 && (s.Part == CASPaxos || s.Liar > 0):
		return fmt.Errorf("suspicions %d: expected none with part caspaxos or beside a liar", s.Suspicions)
	}
	return nil
}

var errTable = errors.New("this search has no table of counters: expected another variant; " +
	"go test ./internal/tooling/tabletest searches the log of the season table")

// model checks the setting, and returns its model.
func (s Setting) model() (m explore.Model, err error) {
	if name := s.given("edit", "window"); name != "" && (s.Part != Broadcast || s.Edit == "") {
		return m, about(name, fmt.Errorf("%s of part %s: expected part broadcast, and an edit", name, s.Part))
	}
	if v, err := s.composition(); err == nil && v.Liars != nil || s.given("liar", "views") != "" {
		return s.lying()
	}
	if s.Part == Machine {
		return s.machine()
	}
	if name := s.given("scene", "machine"); name != "" {
		return m, about(name, fmt.Errorf("%s of part %s: it is for part machine", name, s.Part))
	}
	if s.Part == CASPaxos {
		if err = s.check(); err == nil {
			err = s.checkCASPaxos()
		}
		if err != nil {
			return m, err
		}
		return s.caspaxos()
	}
	v, err := s.composition()
	if err == nil && v.Rows {
		err = errTable
	}
	alone := map[Part]scope.Part{Register: scope.Registers, Consensus: scope.Consensus}
	err = about("variant", cmp.Or(err, scope.Unused(v, alone[s.Part])))
	if err == nil {
		err = s.check()
	}
	if err == nil {
		err = s.checkRounds()
	}
	if err == nil && s.Edit != "" {
		return s.edited(v, s.broadcastBounds())
	}
	if err == nil {
		err = about("processes", v.Check(s.Processes))
	}
	if err != nil {
		return m, err
	}
	return s.modelOf(v), nil
}

// fieldError is an error about one field of a setting, by its name in a file.
type fieldError struct {
	field string
	error
}

func (e *fieldError) Unwrap() error { return e.error }

// about says which field an error is about; nil stays nil.
func about(field string, err error) error {
	if err == nil {
		return nil
	}
	return &fieldError{field, err}
}

func (s Setting) broadcastBounds() explore.BroadcastBounds {
	return explore.BroadcastBounds{
		Processes: s.Processes, Broadcasts: s.Broadcasts, Elections: s.Elections, Beats: s.Beats,
		Together: s.Together, Handed: process.ID(s.Handed),
		Rounds: uint64(s.Rounds[0]), Instances: uint64(s.Instances),
		Crashes: s.Crashes, Recoveries: s.Recoveries,
	}
}

func (s Setting) modelOf(v seasons.Variant) explore.Model {
	if s.Part == Broadcast {
		b := s.broadcastBounds()
		switch {
		case len(s.Reads) > 0:
			return explore.Reads(v, b, s.Reads)
		case v.Roles.Assisted():
			return explore.Demotions(v, b)
		}
		return explore.Broadcast(v, b)
	}
	b := explore.Bounds{
		Processes: s.Processes, Rounds: s.Rounds, Instances: s.Instances,
		Crashes: s.Crashes, Recoveries: s.Recoveries, AsPrinted: s.AsPrinted,
	}
	if s.Part == Register {
		return explore.Registers(v, b)
	}
	return explore.Consensus(v, b)
}

// check rejects a setting that no search can have, or that is too large to be meant.
func (s Setting) check() error {
	for _, f := range []struct {
		name string
		list []int
	}{
		{"rounds", s.Rounds}, {"broadcasts", s.Broadcasts}, {"elections", s.Elections}, {"beats", s.Beats},
	} {
		if len(f.list) > s.Processes || slices.ContainsFunc(f.list, outside(0)) {
			return about(f.name, fmt.Errorf("rounds, broadcasts, elections or beats %v of %d processes: "+
				"expected at most one number for each process, of 0 to %d", f.list, s.Processes, mostOfAll))
		}
	}
	if !slices.Contains([]Part{Register, Consensus, Broadcast, CASPaxos, Machine}, s.Part) {
		return about("part",
			fmt.Errorf("part %q: expected register, consensus, broadcast, caspaxos or machine", s.Part))
	}
	for _, f := range []struct {
		name               string
		value, least, most int
	}{
		{"processes", s.Processes, 1, MaxProcesses},
		{"instances", s.Instances, 1, mostOfAll},
		{"crashes", s.Crashes, 0, mostOfAll},
		{"recoveries", s.Recoveries, 0, mostOfAll},
	} {
		if f.value < f.least || f.value > f.most {
			return about(f.name,
				fmt.Errorf("%s %d: expected %d to %d", f.name, f.value, f.least, f.most))
		}
	}
	return s.checkReads()
}

// given names the first of some fields that the setting has, "" if it has none of them.
func (s Setting) given(names ...string) string {
	for _, f := range fields() {
		text := f.write(&Schedule{Setting: s})
		if slices.Contains(names, f.name) && text != "" && text != "false" {
			return f.name
		}
	}
	return ""
}

// checkRounds rejects a setting that no search of registers, consensus or broadcast can have.
func (s Setting) checkRounds() error {
	if s.Edit != "" {
		s.Members = 0 // An edit has founders.
	}
	if name := s.given("changes", "members", "quorums", "waits"); name != "" {
		return about(name, fmt.Errorf("changes, members, quorums or waits of part %s: "+
			"they are for part caspaxos", s.Part))
	}
	if s.Part == Broadcast {
		return s.checkBroadcast()
	}
	if name := s.given("broadcasts", "elections", "beats", "together", "handed"); name != "" {
		return about(name, fmt.Errorf("broadcasts, elections, beats, together or handed of part %s: "+
			"they are for part broadcast", s.Part))
	}
	switch {
	case len(s.Rounds) == 0:
		return about("rounds", errors.New("no rounds: expected how many for each proposer, such as 2,1"))
	case s.Part == Register && s.AsPrinted:
		return about("as-printed", errors.New("part register as printed: expected part consensus"))
	}
	return nil
}

// checkBroadcast rejects a setting that no search of total order broadcast can have.
func (s Setting) checkBroadcast() error {
	switch {
	case len(s.Rounds) != 1:
		return about("rounds", fmt.Errorf("rounds %v of part broadcast: expected one number, "+
			"the highest round for all processes", s.Rounds))
	case s.AsPrinted:
		return about("as-printed", errors.New("part broadcast as printed: expected part consensus"))
	case outside(0)(s.Together):
		return about("together", fmt.Errorf("together %d: expected 0 to %d", s.Together, mostOfAll))
	case s.Handed < 0 || s.Handed > s.Processes || s.Handed > 0 &&
		(s.Crashes > 0 || len(s.Broadcasts) == 0 || s.Broadcasts[0] == 0):
		return about("handed", fmt.Errorf("handed to process %d: expected 0 to %d, and 0 unless p1 "+
			"broadcasts and no process crashes", s.Handed, s.Processes))
	case s.Handed > 0 && s.Broadcasts[0] > max(1, s.Together):
		return about("handed", fmt.Errorf("handed with %d messages of p1 in several calls: expected one "+
			"message, or together %[1]d", s.Broadcasts[0]))
	}
	return nil
}

func outside(least int) func(n int) bool {
	return func(n int) bool { return n < least || n > mostOfAll }
}

// Reductions are the names of all reductions.
func Reductions() []string { return []string{"self", "dead", "storage", "symmetry"} }

func without(r *explore.Reductions, name string) error {
	switch name {
	case "self":
		r.Self = false
	case "dead":
		r.Dead = false
	case "storage":
		r.Storage = false
	case "symmetry":
		r.Symmetry = false
	default:
		return fmt.Errorf("unknown reduction %q: expected some of %s", name,
			strings.Join(Reductions(), ", "))
	}
	return nil
}
