package settings

import (
	"errors"
	"reflect"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

// sample has a field of each type that can be read.
type sample struct {
	Name     string           `yaml:"name"`
	ID       uint8            `yaml:"id"`
	Size     int64            `yaml:"keepBytes"`
	Fsync    *bool            `yaml:"fsync"`
	Paths    []string         `yaml:"paths"`
	Peers    map[uint8]string `yaml:"peers"`
	Range    pair             `yaml:"range"`
	Internal string           `yaml:"-"`
}

// pair reads and writes itself as a list of two.
type pair struct{ From, To int }

func (p *pair) UnmarshalYAML(unmarshal func(any) error) error {
	var both []int
	if unmarshal(&both) != nil || len(both) != 2 {
		return errors.New("two numbers, such as [1, 2]")
	}
	p.From, p.To = both[0], both[1]
	return nil
}

func (p pair) MarshalYAML() (any, error) {
	if p == (pair{}) {
		return nil, nil
	}
	return []int{p.From, p.To}, nil
}

func read(t *testing.T, text string) sample {
	t.Helper()
	var s sample
	_, err := Decode(text, &s)
	require.NoError(t, err, text)
	return s
}

func TestTextStaysAsTyped(t *testing.T) {
	for typed, want := range map[string]string{
		"'010'":             "010",
		`"1.10"`:            "1.10",
		"1.5":               "1.5",
		"12":                "12",
		"2026-12-18":        "2026-12-18",
		"yes":               "yes",
		"a#b":               "a#b",
		"a b # a comment":   "a b",
		"'it''s'":           "it's",
		`"a\tb"`:            "a\tb",
		">-\n  a\n  b":      "a b",
		"a\n  b":            "a b",
		"'~/data'":          "~/data",
		"'$HOME/data'":      "$HOME/data",
		`"\x24HOME"`:        "$HOME",
		`"a\u00A0b"`:        "a\u00a0b",
		"pa$$word":          "pa$$word",
		`C:\data`:           `C:\data`,
		"Zürich 25 ℃ 래 👨‍💻": "Zürich 25 ℃ 래 👨‍💻",
		"don’t":             "don’t",
		"~":                 "",
		"null":              "",
		"":                  "",
	} {
		require.Equal(t, want, read(t, "name: "+typed+"\n").Name, typed)
	}
}

func TestNumbersAndTheRest(t *testing.T) {
	for typed, want := range map[string]sample{
		"id: 12":                           {ID: 12},
		"id: '12'":                         {ID: 12},
		"id: 12.0":                         {ID: 12},
		"id: 0x0c":                         {ID: 12},
		"id: 0o14":                         {ID: 12},
		"id: 07":                           {ID: 7},
		"ID: 7":                            {ID: 7},
		"keepBytes: 1000000":               {Size: 1e6},
		"keepBytes: 1_000_000":             {Size: 1e6},
		"keepBytes: 1e6":                   {Size: 1e6},
		"keepBytes: 9223372036854775807":   {Size: 1<<63 - 1},
		"keepBytes: -1":                    {Size: -1},
		"keepBytes: 10GB":                  {Size: 10e9},
		"keepBytes: 10 gb":                 {Size: 10e9},
		"keepBytes: 1.5G":                  {Size: 15e8},
		"keepBytes: 10GiB":                 {Size: 10 << 30},
		"keepBytes: 512B":                  {Size: 512},
		"fsync: no":                        {Fsync: new(false)},
		"fsync: TRUE":                      {Fsync: new(true)},
		"paths: [a, 12, 'c d']":            {Paths: []string{"a", "12", "c d"}},
		"paths:\n- a\n- b":                 {Paths: []string{"a", "b"}},
		"peers:\n  1: &x a:1\n  2: *x":     {Peers: map[uint8]string{1: "a:1", 2: "a:1"}},
		"peers: {1: a:1, 02: '[::1]:2'}":   {Peers: map[uint8]string{1: "a:1", 2: "[::1]:2"}},
		"range: [3, 4]":                    {Range: pair{3, 4}},
		`{"name": "a", "id": 1}`:           {Name: "a", ID: 1},
		"---\nid: 1\n...\n":                {ID: 1},
		"%YAML 1.2\n---\nid: 1\n---\n# no": {ID: 1},
		"# a comment\n\n   \nid: 1   \n\n": {ID: 1},
		"id:\u00a01\n":                     {ID: 1},
		"peers:\n\u00a0\u00a01:\u2009a:1":  {Peers: map[uint8]string{1: "a:1"}},
	} {
		require.Equal(t, want, read(t, typed), typed)
	}
}

func TestMistakes(t *testing.T) {
	for _, test := range []struct{ text, says string }{
		{"", "line 0: nothing in it"},
		{"# only this", "nothing in it"},
		{"id: 1\nid: 2", "line 2: id: given on line 1, too"},
		{"peers: {1: a}\nPeers: {1: a}", "line 2: peers: given on line 1"},
		{"peers:\n  1: a\n  01: b", "line 3: peers: 1: given on line 2"},
		{"id: 1\n---\nid: 2", "line 3: a second document"},
		{"id: 1.9", `line 1: id: "1.9": expected a whole number`},
		{"id: p1", `id: "p1": expected a whole number`},
		{"id: 010", `id: "010": expected 10, without leading zeros`},
		{"id: 256", `id: "256": expected a number that is not negative and not as large`},
		{"id: -1", `id: "-1": expected a number that is not negative`},
		{"id: [1]", "id: several values: expected one"},
		{"peers: {1.5: a}", `peers: "1.5": expected a whole number`},
		{"peers: {p1: a}", `peers: "p1": expected a whole number`},
		{"peers: a", `peers: "a": expected lines of an id`},
		{"keepBytes: 1.5", `keepBytes: "1.5": expected a number of bytes, such as 1000000, 10GB`},
		{"keepBytes: 1,000", `keepBytes: "1,000": expected a number of bytes`},
		{"keepBytes: 99999999999999999999", "expected a number of bytes"},
		{"fsync: 2", `fsync: "2": expected true or false`},
		{"paths: a", `paths: "a": expected a list`},
		{"range: [1]", `range: "[1]": expected two numbers`},
		{"name: 0123", `name: "0123": expected quotes around it, because YAML may read it as 83`},
		{"name: 2026.10", "may read it as 2026.1"},
		{"name: 0x10", "may read it as 16"},
		{"paths: [1_000]", "may read it as 1000"},
		{"colour: 1", "line 1: colour: an unknown key: expected one of name, id, keepBytes"},
		{"keep_bytes: 1", "keep_bytes: an unknown key: expected keepBytes, or another one of name, id"},
		{"internal: a", "internal: an unknown key"},
		{"name: “a”", "expected quotes as on a keyboard"},
		{"name: a\u00a0b", `name: "a\u00a0b": expected ordinary spaces: it has the character U+00A0`},
		{"name: a\u200bb", "it has the character U+200B"},
		{"```yaml\nid: 1\n```", "line 1: \"```yaml\": expected no Markdown"},
		{"peers:\n\t1: a", `line 2: "\t1: a": expected spaces at the beginning of the line, not a tab`},
		{"peers:\n  1: a\n   2: b", "expected the indentation of the lines around it"},
		{"peers: {}\nid = 1", `line 2: "id = 1": expected lines of a key, a colon, a space and a value`},
		{"id:1", "expected lines of a key, a colon, a space and a value"},
		{"peers:\n  1: [::1]:7101", "expected an address that begins with a bracket to be in quotes"},
		{`name: "C:\data"`, "take single ones"},
		{`name: "a`, "line 1"},
	} {
		_, err := Decode(test.text, &sample{})
		var wrong *Error
		require.ErrorAs(t, err, &wrong, test.text)
		require.ErrorContains(t, err, test.says, test.text)
	}
	for _, path := range []string{"~/data", "$HOME/data", `"$HOME/data"`, "/a/$USER", "${HOME}/data"} {
		_, err := Decode("paths:\n- "+path, &sample{})
		require.ErrorContains(t, err, "only a shell replaces ~ and $NAME", path)
	}
}

func TestDecodeGivesTheLinesOfKeys(t *testing.T) {
	lines, err := Decode("# first\nid: 1\npeers:\n  1: a\n  2: b\n", &sample{})
	require.NoError(t, err)
	require.Equal(t, map[string]int{"id": 2, "peers": 3, "peers: 1": 4, "peers: 2": 5}, lines)
}

func TestEncodeWritesWhatDecodeReads(t *testing.T) {
	want := sample{
		Name: "it's ~ $HOME\u00a0: #", ID: 1, Size: 10e9, Fsync: new(false),
		Paths: []string{"./a", "a b", "null"},
		Peers: map[uint8]string{10: "[::1]:1", 2: "b:1"}, Range: pair{1, 2},
	}
	text := written(want, map[string]int{"name": 1})
	require.Contains(t, text, "id: 1  # default\n")
	require.Contains(t, text, "peers:  # default\n  2: b:1\n  10: '[::1]:1'\n")
	require.Equal(t, want, read(t, text), text)
}

func TestKeys(t *testing.T) {
	require.Equal(t, []string{"name", "id", "keepBytes", "fsync", "paths", "peers", "range"},
		Keys(reflect.TypeFor[sample]()))
}

// FuzzDecode has any text read without a panic, and any text in quotes read as it is.
func FuzzDecode(f *testing.F) {
	for _, text := range []string{
		"name: a\npeers:\n  1: b\n", "~/a $b 'c' \"d\" \\", "a: &a [*a]", "\u00a0\u200b\n\t",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		_, _ = Decode(text, &sample{}) // Any error will do.
		if utf8.ValidString(text) {
			require.Equal(t, text, read(t, "name: "+Quote(text)+"\n").Name)
		}
	})
}

// written marks each value as the default if its key was not given.
func written(from any, given map[string]int) string {
	return Annotate(from, func(key string) string {
		if _, ok := given[key]; !ok {
			return "default"
		}
		return ""
	})
}
