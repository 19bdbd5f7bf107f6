package teach_test

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/nearest"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/teach"
	"paxon/teach/internal/protocols"
)

func (d *desk) details(key string) string { return fmt.Sprint(d.do("explain", key).Sections) }

func TestCards(t *testing.T) {
	d := open(t, "fall consensus", "p1 proposes X", "now READ to p2")
	require.Equal(t, teach.Card{Name: "p2", Copy: "promised 1", Volatile: true, Unsynced: 1}, d.Cards[1])
	require.Contains(t, d.details("p1"), "[p3 READ(L1,1.p1.1) 10ms]")
	d.orders("now p2's fsync", "now ackREAD")
	require.False(t, d.Cards[1].Volatile)
	require.Equal(t, "read 1 ●○○", d.Cards[0].Operation)
	require.Equal(t, 1, d.Cards[0].Queued)
	d.orders("...", "p2 crashes")
	require.Equal(t, teach.Card{Name: "p2", Down: true, Copy: "promised 1, X@1", Permits: true}, d.Cards[1])
	require.True(t, d.Cards[0].Permitted)
	require.Equal(t, "decided", d.Cards[0].Squares[0].State)
	require.Contains(t, d.details("p1"), "p1 may write L2 without a read")

	d = open(t, "summer consensus", "disk 3 fails", "p2 proposes X", "...")
	require.Equal(t, []teach.Card{
		{Name: "disk 2", Copy: "promised 1, X@1"},
		{Name: "disk 3", Down: true, Copy: "empty"},
	}, d.Cards[4:])
	require.Contains(t, d.details("disk 1"), "[L1 p2 promised 1.p2.1, X@1.p2.1]")
}

func TestAbortNamesItsNack(t *testing.T) {
	d := open(t, "crash-stop register", "p2 reads in round 5", "lose READ to p1",
		"p1 writes X in round 1", "...")
	require.Contains(t, d.details("p1"), "abort by 5.p2.1, after a nack from p2")
}

func TestCrashShowsWhatItErases(t *testing.T) {
	for order, kind := range map[string]string{"p1 crashes": "unsynced", "p1 crashes keeping 1": "fsync"} {
		require.Equal(t, kind, open(t, "paxos consensus", "p1 proposes X", order).Picture.Bars[1].Kind)
	}
}

func TestOmega(t *testing.T) {
	d := open(t, "paxos leader", "...")
	require.Equal(t, "p1", d.Cards[2].Leader)
	require.Zero(t, d.Cards[2].Unsynced, "a Forget is no write")
	require.Positive(t, d.Cards[2].Left)
	require.Contains(t, d.details("p3"), "[p1 yes yes yes 1 30ms]")
	require.NotContains(t, d.details("p3"), "not fit")
	d.orders("cut p1", "now p3's time-out for p1")
	require.Contains(t, d.Sentence, "p3's time-out for p1 is due; p3 elects")
	d.orders("...")
	require.Contains(t, d.details("p1"), "p1 is not fit to lead: it knows of no quorum")

	d = open(t, "paxos all", "...", "p1 broadcasts m", "hold p1's fsync", "...")
	require.Contains(t, d.details("p1"), "its disk hangs")
}

// TestTerms shows that each field with a name from the paper exists, and that a hole is an empty square.
func TestTerms(t *testing.T) {
	d := open(t, "fall all 3 2", "...", "p1 broadcasts a", "hold READ to p2", "hold READ to p3",
		"p1 broadcasts b")
	d.do("onward", "")
	for term := range maps.Values(protocols.Terms()) {
		require.Contains(t, d.details("p1"), term+"]")
	}
	d.orders("now DECISION to p2")
	require.Equal(t, "hole", d.Cards[1].Squares[0].State)
	require.Equal(t, "decided", d.Cards[1].Squares[1].State)
	require.Equal(t, "b", d.Cards[1].Squares[1].Text)
}

func TestUnknownPartShowsItsFields(t *testing.T) {
	d := open(t, "paxos all")
	var err error
	d.desk.Library.Catalog, err = catalog.New(nearest.Season())
	require.NoError(t, err)
	d.do("open", "nearest all")
	d.ask(teach.Request{Op: "seek", Number: 200})
	require.Contains(t, d.details("p1"), ".answered [p1]")
	require.Contains(t, d.do("export", "test").Files[1].Text, "catalog.New()")
}

func TestWords(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X")
	d.do("words", "lamport")
	require.Equal(t, "p1 proposes X in ballot 1 and sends Prepare 1.", d.Sentence)
	require.Contains(t, d.details(d.Coming[0].Key), "asks an acceptor")
	require.Contains(t, d.do("export", "slide").Files[0].Text, "Prepare")
	d.orders("p2 proposes Y in round 1")
	require.Equal(t, "Prepare 1.p1", d.Picture.Columns[0].Sent[0].Text, "two processes use the number now")
}

func TestEveryPropertyHasASentence(t *testing.T) {
	for _, level := range sim.Levels() {
		for _, p := range open(t, "paxos "+string(level)).Properties {
			require.NotEqual(t, p.Name, p.Short)
		}
	}
}

// TestTypesOfThePage shows that each field of the front end's types is in the JSON, and is optional if the
// JSON may lack it.
func TestTypesOfThePage(t *testing.T) {
	fields := map[string]bool{}
	var collect func(t reflect.Type)
	collect = func(t reflect.Type) {
		if t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
			collect(t.Elem())
		} else if t.Kind() == reflect.Struct {
			for f := range t.Fields() {
				name, tagged := f.Tag.Lookup("json")
				if !tagged {
					name = f.Name
				}
				fields[t.Name()+"."+strings.Replace(name, ",omitempty", "?", 1)] = true
				collect(f.Type)
			}
		}
	}
	collect(reflect.TypeFor[teach.Request]())
	collect(reflect.TypeFor[teach.Reply]())
	source, err := os.ReadFile("page/src/types.ts")
	require.NoError(t, err)
	drawn, err := os.ReadFile("page/src/stage/scene.ts")
	require.NoError(t, err)
	source = append(source, regexp.MustCompile(`(?s)/\*.*?\*/`).ReplaceAll(drawn, nil)...)
	types := regexp.MustCompile(`interface (\w+) \{([^}]*)`).FindAllStringSubmatch(string(source), -1)
	require.NotEmpty(t, types)
	for _, declared := range types {
		for _, field := range regexp.MustCompile(`(\w+\??):`).FindAllStringSubmatch(declared[2], -1) {
			require.True(t, fields[declared[1]+"."+field[1]], "%s.%s", declared[1], field[1])
		}
	}
}
