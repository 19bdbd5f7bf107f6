//go:build long

package machine_test

import (
	"fmt"
	"go/token"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/internal/tooling/child"
)

// The types are drawn as source, because package reflect can neither embed an unexported type nor call a
// generic function. The program in testdata/shapes draws their values, and judges the snapshots.
func TestADrawnValueComesBackOrFailsItsImage(t *testing.T) {
	for seed := range sweep.Size[uint64](1, 12) {
		dir := t.TempDir()
		require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/shapes")))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "drawn.go"), drawShapes(seed, 400), 0o600))
		out, err := child.Command(t.Context(), ".", "go", "run", "-gcflags=-N -l",
			filepath.Join(dir, "main.go"), filepath.Join(dir, "drawn.go")).CombinedOutput()
		require.NoError(t, err, "seed %d:\n%s", seed, out)
		t.Logf("seed %d: %s", seed, out)
	}
}

// drawShapes returns a file with some families of types. A type uses only earlier ones of its family.
func drawShapes(seed uint64, families int) []byte {
	r := rand.New(rand.NewPCG(seed, 0))
	var types, checks strings.Builder
	for family := range families {
		var names []string
		var source strings.Builder
		for member := range 1 + r.IntN(4) {
			name := fmt.Sprintf("%s%d_%d", pick(r, "T", "T", "t"), family, member)
			fmt.Fprintf(&source, "type %s struct {\n%s}\n", name, drawFields(r, name, names))
			names = append(names, name)
		}
		types.WriteString(source.String())
		fmt.Fprintf(&checks, "\tcheck[%s](%d, %q)\n", names[len(names)-1], r.Uint64(), source.String())
	}
	const file = "package main\nimport (\"net/netip\"; \"time\")\nvar _ netip.Addr\nvar _ time.Time\n" +
		"%sfunc checkAll() {\n%s}\n"
	return fmt.Appendf(nil, file, types.String(), checks.String())
}

// drawFields returns the fields of the type self. Their names are few, so that they often meet.
func drawFields(r *rand.Rand, self string, earlier []string) string {
	var taken []string
	var fields strings.Builder
	if r.IntN(10) == 0 {
		fmt.Fprintf(&fields, "\t_msgpack struct{} `msgpack:%q`\n", pick(r, ",as_array", ",omitempty"))
	}
	for range 1 + r.IntN(4) {
		name, declaration, tag := drawField(r, self, earlier)
		if slices.Contains(taken, name) {
			continue
		}
		taken = append(taken, name)
		if strings.Contains(declaration, " ") && !token.IsExported(name) && r.IntN(4) > 0 {
			declaration += " `msgpack:\"-\"`" // Otherwise all values of the family are refused.
		} else if r.IntN(3) == 0 {
			declaration += fmt.Sprintf(" `msgpack:%q`", tag)
		}
		fmt.Fprintf(&fields, "\t%s\n", declaration)
	}
	return fields.String()
}

func drawField(r *rand.Rand, self string, earlier []string) (name, declaration, tag string) {
	tag = pick(r, "A", "B", "x", "x", "-", ",omitempty", ",omitempty", "x,omitempty", "y,alias:A")
	if len(earlier) > 0 && r.IntN(2) == 0 {
		name = pick(r, earlier...)
		return name, pick(r, "", "", "*") + name, pick(r, tag, ",inline", ",noinline")
	}
	name = pick(r, "A", "A", "A", "B", "B", "B", "C", "D", "e", self)
	kind := pick(r, "int", "int", "int", "string", "string", "[]int", "map[string]int", "map[string]int",
		"*int", "*[]int", "any", "time.Time", "*time.Time", "netip.Addr", "[]byte", "[]time.Time",
		"map[string]time.Time", "secret", "*level")
	if len(earlier) > 0 && r.IntN(4) == 0 {
		kind = pick(r, "", "*", "[]", "[1]", "map[string]") + pick(r, earlier...)
	}
	if kind == "string" {
		tag = pick(r, tag, ",intern")
	}
	return name, name + " " + kind, tag
}

func pick(r *rand.Rand, among ...string) string { return among[r.IntN(len(among))] }
