package teach_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/teach"
	"paxon/teach/stories"
)

// menuOfChanges lists the versions of CASPaxos in the page's menu.
func menuOfChanges() []teach.Composition {
	all := new(teach.Desk).Handle(teach.Request{Op: "load"}).Compositions
	return slices.DeleteFunc(all, func(c teach.Composition) bool {
		return !strings.HasSuffix(c.Group, "CASPaxos")
	})
}

// variantsOf lists all that the page can open.
func variantsOf(library teach.Library) []string {
	d := teach.Desk{Library: library}
	return d.Handle(teach.Request{Op: "load"}).Variants
}

// Programs open each of the names at the level all, which CASPaxos lacks.
func TestNamesLeavesCASPaxosOut(t *testing.T) {
	require.Contains(t, variantsOf(teach.Library{}), "caspaxos")
	for _, name := range (teach.Library{}).Names() {
		only, _ := teach.Library{}.Setting(name)
		require.Empty(t, only, name)
	}
}

// atItsLevel is the text that opens a composition at the level all, or at its only level.
func atItsLevel(name string) string {
	if only, _ := (teach.Library{}).Setting(name); only != "" {
		return name + " " + string(only)
	}
	return name + " all"
}

// twoAnswers is a run in which p3 takes its own promise for a quorum, and misses X.
func twoAnswers(t *testing.T) *desk {
	t.Helper()
	d := open(t, "caspaxos/one-promise register", "cut p3 |", "p1 appends X", "...", "p3 appends Y", "mend",
		"...")
	require.NotNil(t, d.Fall)
	return d
}

func TestCASPaxosRefusesSettingsThatMeanNothing(t *testing.T) {
	d := load(t, "run=caspaxos", teach.Content{})
	require.Equal(t, sim.LevelRegister, d.Level)
	require.True(t, d.OneLevel)
	require.False(t, d.Elects || d.Lies)
	for fragment, expected := range map[string]string{
		"run=caspaxos&level=all":                       "expected the level register",
		"run=caspaxos/one-promise&level=leader":        "expected the level register",
		"run=caspaxos&level=register&disks=3":          "3 shared disks: expected none",
		"run=caspaxos&level=register&window=2":         "a window of 2: expected none",
		"run=caspaxos/no-such-mistake&level=consensus": "retries-blindly",
	} {
		require.Contains(t, d.try(teach.Request{Op: "visit", Text: fragment}).Notice, expected, fragment)
	}
	require.False(t, open(t, "paxos register").OneLevel)
}

func TestNoSearchWhereItFindsNothing(t *testing.T) {
	d := open(t, "caspaxos/removed-at-a-quorum register")
	require.False(t, d.Hunted)
	require.Contains(t, d.try(teach.Request{Op: "hunt", Text: d.do("link", "").Link}).Notice, "by hand")
	require.True(t, open(t, "broken/minority consensus").Hunted)
}

func TestExportsOfCASPaxos(t *testing.T) {
	d := twoAnswers(t)
	for kind, expected := range map[string]string{
		"slide": "<svg", "slides": "<svg", "diagram": "caspaxos/one-promise", "trace": "violation",
		"shiviz": "p3",
	} {
		require.Contains(t, d.do("export", kind).Files[0].Text, expected, kind)
	}

	other := open(t, "paxos all")
	other.do("import", d.do("export", "schedule").Files[0].Text)
	require.Equal(t, d.do("link", "").Link, other.do("link", "").Link)

	other.do("adopt", d.do("shorten", d.do("link", "").Link).Link)
	require.NotNil(t, other.Fall)
	require.Less(t, other.Event, d.Event)

	folder := fstest.MapFS{}
	for _, f := range d.do("export", "story").Files {
		folder["mine/"+f.Name] = &fstest.MapFile{Data: []byte(f.Text)}
	}
	drafts, err := stories.Read(folder)
	require.NoError(t, err)
	scenes, err := teach.Library{}.Stage(drafts[0])
	require.NoError(t, err)
	last := scenes[len(scenes)-1]
	last.Run.Seek(last.To)
	require.NotEmpty(t, last.Run.Session().Fallen())
}

func TestTheQueuesOfCASPaxosHaveNoLongRounds(t *testing.T) {
	sections := open(t, "caspaxos register", "p1 appends X").do("explain", "p1").Sections
	n := slices.IndexFunc(sections, func(s teach.Section) bool { return s.Title == "Retransmission" })
	require.NotEmpty(t, sections[n].Rows)
	for _, row := range sections[n].Rows {
		require.NotRegexp(t, `\d{6}`, row[1])
	}
}

func TestACardOfCASPaxosHasItsCopy(t *testing.T) {
	d := open(t, "caspaxos register", "cut p3 |", "p1 appends X")
	require.Regexp(t, "^promised 1", d.Cards[0].Copy)
	for !d.Cards[0].Volatile {
		d.orders(">")
	}
	d.orders("...")
	require.Regexp(t, "^X in 1", d.Cards[1].Copy)
	require.False(t, d.Cards[1].Volatile)
	require.Equal(t, "empty", d.Cards[2].Copy)
}

func TestAProgramKeepsItsOwnCompositionNamedCASPaxos(t *testing.T) {
	same := func(v seasons.Variant) seasons.Variant { return v }
	own, err := catalog.New(seasons.Season{Name: "caspaxos", Assumes: "nothing", Apply: same})
	require.NoError(t, err)
	variant, err := own.ByName("caspaxos")
	require.NoError(t, err)
	for _, library := range []teach.Library{{Catalog: own}, {Subjects: []sim.Subject{{Variant: variant}}}} {
		d := open(t, "paxos all")
		d.desk.Library = library
		d.do("open", "caspaxos consensus")
		d.orders("p1 proposes X", "...")
		require.NotContains(t, d.Algorithm.Title, "CASPaxos")
		require.False(t, d.OneLevel)
		names := variantsOf(library)
		slices.Sort(names)
		require.Equal(t, names, slices.Compact(slices.Clone(names)))
		d.do("open", "caspaxos/one-promise register")
		require.True(t, d.OneLevel)
	}
}
