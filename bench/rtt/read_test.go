package rtt_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"paxon/bench/rtt"
)

const ms = time.Millisecond

// three is what most files here have.
func three() rtt.Matrix {
	return rtt.Matrix{
		Names: []string{"Here", "There", "Far away"},
		Times: [][]time.Duration{
			{0, 12500 * time.Microsecond, 100 * ms},
			{12500 * time.Microsecond, 0, 90 * ms},
			{100 * ms, 90 * ms, 0},
		},
	}
}

const table = ",Here,There,Far away\nHere,,12.5,100\nThere,12.5,,90\nFar away,100,90,\n"

func TestRead(t *testing.T) {
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(table)
	require.NoError(t, err)
	for name, file := range map[string]string{
		"full":           table,
		"Windows":        "\ufeff" + strings.ReplaceAll(table, "\n", "\r\n"),
		"UTF-16":         utf16,
		"semicolons":     ";Here;There;Far away\nHere;0;12,5;100\nThere;12,5;0;90\nFar away;100;90;0\n",
		"tabs":           strings.ReplaceAll(table, ",", "\t"),
		"upper triangle": "ms,Here,There,Far away\nHere,-,12.5,100\nThere,,,90\n",
		"zeros below":    ",Here,There,Far away\nHere,0,12.5,100\nThere,0,0,90\nFar away,0,0,0\n",
		"zeros above":    ",Here,There,Far away\nHere,0,0,0\nThere,12.5,0,0\nFar away,100,90,0\n",
		"lower triangle": ",Here,There,Far away\nHere\nThere,12.5ms\nFar away,0.1 s,90000us\n",
		"quotes, comment": "# of today\n\n\"\",\"Here\",\"There\",\"Far away\"\n# one\n" +
			"\"here\",0,\"12.5\",100\n,,,\nthere,,,90",
		"title":          "Round trips\n\n" + table,
		"title in a row": "\"Round trips, in ms\",,,\nof today,,,\n" + table,
		"sep":            "\ufeffsep=,\r\n" + table,
		"sep and title":  "sep=;\nRound trips, in ms\n" + strings.ReplaceAll(table, ",", ";"),
		"fence":          "Here, you see:\n```csv\n" + table + "```\nThat is all, I hope.\n",
		"tall corner":    "\"from\nto\"" + table,
		"fenced corner":  "\"from\n~~~\nto\"" + table,
		"title, corner":  "Round trips\n\"from\nto\"" + table,
		"two directions": ",Here,There,Far away\nHere,,12,100\nThere,13,,90\n",
		"other order":    ",Here,There,Far away\nFar away,100,90,\nThere,12.5,,\n",
		"named columns":  "ms,note,to,from\n12.5,x,There,Here\n100,,Far away,Here\n90,,Far away,There\n",
		"spreadsheet":    "Here,There,12.5,\nHere,Far away,100,\nThere,Far\u00a0away,90,\n",
		"list":           "from,to,ms\nHere,There,12.5\nHere,Far away,100\nThere,Far away,90\n",
		"bare list":      "Here, There, 12\nThere, Here, 13\nHere, Far away, 100ms\nThere, Far away, 90\n",
	} {
		t.Run(name, func(t *testing.T) {
			m, err := rtt.Read(strings.NewReader(file))
			require.NoError(t, err)
			require.Equal(t, three(), m)
		})
	}
}

func TestMistakes(t *testing.T) {
	for file, says := range map[string]string{
		"":                            "line 1: no round trip: expected a table",
		",a,b\na,,soon\n":             `line 2, column 3: "soon": expected milliseconds, such as 12.3`,
		",a,b\na,,-3\n":               `line 2, column 3: "-3": expected 0 to 10000 ms`,
		",a,b\na,,1e999\n":            `line 2, column 3: "1e999": expected 0 to 10000 ms`,
		",a,b\nc,1,2\n":               `line 2, column 1: "c": expected a place of the first row: a, b`,
		"\nPing, in ms\n" + table:     `line 2: "Ping, in ms": expected the places of a table`,
		"Ping; ms\nby,me\n" + table:   `line 1: "Ping; ms": expected the places of a table`,
		"\"from\nto\",a,b\na,,x\n":    `line 3, column 3: "x"`,
		"Ping\n,a,b\na,,x\n":          `line 3, column 3: "x"`,
		",a,b\x1b[2J\na,,1\n":         `line 1, column 3: "b\x1b[2J": expected the name of a place, without`,
		"a,\"b\nc\",1\n":              `line 1, column 2: "b\nc": expected the name of a place, without`,
		",a,b,A\n":                    `line 1, column 4: "A", as in column 2: expected each place once`,
		",a,b\na,,1\na,,1\n":          `line 3, column 1: "a", as in line 2: expected each place once`,
		",a,b\na,,1,7\n":              `line 2, column 4: "7": expected 3 columns`,
		",a,b,c\na,,1,2\n":            `line 2: the end: expected the round trip between "b" and "c"`,
		"0,8,9,6\n8,0,1,7\n":          "line 1, column 1: a row of times: expected the names",
		",a\na,1\n":                   "line 2: 1 place: expected 2 to 20 places",
		"a,b,1\na,b\n":                "line 2, column 3: 2 cells: expected from, to and ms",
		"a,b,1\na,b,1\n":              `line 2, column 1: "a" to "b", as in line 1`,
		"a,b,1\n,b,1\n":               "line 2, column 1: an empty cell: expected the name of a place",
		",a,b\na,,\"1\n":              "expected a quote at both ends of a cell",
		strings.Repeat(",x", 600_000): "more than 1 MB",
		",a,b\na,,\xff":               "line 2 has the byte 0xFF",
		",1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21": `line 1, column 22: "21" as place 21`,
	} {
		_, err := rtt.Read(strings.NewReader(file))
		require.ErrorContains(t, err, says, "%.40q", file)
	}
}

// The matrix of any file that is read is whole and symmetric.
func FuzzRead(f *testing.F) {
	f.Add(table)
	f.Add("a;b;1,5\nb;a;2 ms\n")
	f.Add("#\n\ta\tb\na\t0.1\t7us\n")
	f.Fuzz(func(t *testing.T, file string) {
		m, err := rtt.Read(strings.NewReader(file))
		if err != nil {
			require.Empty(t, m)
			return
		}
		require.Len(t, m.Times, len(m.Names))
		for a := range m.Names {
			for b := range m.Names {
				require.Equal(t, m.RoundTrip(a, b), m.RoundTrip(b, a))
				require.GreaterOrEqual(t, m.RoundTrip(a, b), time.Duration(0))
				require.LessOrEqual(t, m.RoundTrip(a, b), rtt.Longest)
			}
		}
	})
}
