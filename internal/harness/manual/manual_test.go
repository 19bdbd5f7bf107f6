package manual_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/manual"
)

// file makes a file of lines. In them ´ stands for a backquote, and DOCS for the folder of the manual.
func file(lines ...string) *fstest.MapFile {
	text := strings.NewReplacer("´", "`", "DOCS", "docs").Replace(strings.Join(lines, "\n"))
	return &fstest.MapFile{Data: []byte(text)}
}

func TestBrokenLinks(t *testing.T) {
	const folder = "docs/"
	broken, err := manual.BrokenLinks(fstest.MapFS{
		folder + "a.md": file("# Ω, and ´go doc´", "## Again", "## [Again](#again)",
			"´´´sh", "# Code", "[in code](gone.md)", "´´´"),
		"README.md": file(
			"[good](DOCS/a.md#ω-and-go-doc) [good](DOCS/a.md#again-1) [a](DOCS) [b](https://x.example)",
			"´Meet[meter](h)´ ![picture](gone.svg) [´a´ heading",
			"in code](DOCS/a.md#code) [own](#again)",
			"",
			"    f[int](x) // DOCS/b.md",
			"",
			"[name]: ../outside.md"),
		"p/p.go":          file("// See DOCS/a.md#again.", "// See DOCS/a.md#again-2."),
		".ci/run":         file("# DOCS/c.md"),
		"p/testdata/x.md": file("[recorded](gone.md)"),
	})
	require.NoError(t, err)
	const headings = ": expected one of ω-and-go-doc, again, again-1"
	require.Equal(t, []string{
		".ci/run:1: there is no file " + folder + "c.md",
		"README.md:2: there is no file gone.svg",
		"README.md:3: " + folder + "a.md has no heading #code" + headings,
		"README.md:3: README.md has no heading #again: expected one of ",
		"README.md:7: there is no file ../outside.md",
		"README.md:5: there is no file " + folder + "b.md",
		"p/p.go:2: " + folder + "a.md has no heading #again-2" + headings,
	}, broken)
}

func TestQuotedHeadings(t *testing.T) {
	const folder = "docs/"
	for name, form := range map[string]string{
		"raw string":      `´see "Disks, %s" in DOCS/a.md´`,
		"escaped":         `"see \"Disks, %s\" in DOCS/a.md"`,
		"after a quote":   `// Look for "failed" in the log, and "Disks, %s" of DOCS/a.md.`,
		"wrapped heading": `"see \"Disks, "+` + "\n\t" + `"%s\" in DOCS/a.md"`,
		"wrapped path":    `"see \"Disks, %s\" in " +` + "\n\t" + `"DOCS/a.md"`,
		"wrapped comment": "// See \"Disks,\n\t// %s\" in\n\t// DOCS/a.md.",
		"wrapped script":  "# See \"Disks,\n  # %s\" in DOCS/a.md.",
	} {
		broken, err := manual.BrokenLinks(fstest.MapFS{
			folder + "a.md": file("## Disks, full"),
			"right.go":      file(fmt.Sprintf(form, "full")),
			"wrong.go":      file("package p", fmt.Sprintf(form, "slow")),
		})
		require.NoError(t, err)
		want := "wrong.go:2: " + folder + "a.md has no heading #disks-slow: expected one of disks-full"
		require.Equal(t, []string{want}, broken, name)
	}
}

func TestCommandLines(t *testing.T) {
	all, err := manual.CommandLines(fstest.MapFS{"a.md": file(
		"Run ´paxon sim",
		"--seeds´, and not paxon itself or ´go doc paxon/node´.",
		"",
		"    seq 3 | ./paxon cluster -n 4 >out 2>&1 && go run ./cmd/paxon kv # paxon never",
		"    $ A=1 paxon explore --changes 'a;b c' \\",
		"        --variant=$V",
		"    sudo -u paxon paxon check; docker build -t paxon .",
		"    kubectl exec p -- paxon backup - > file",
		"´´´sh",
		"for p in 1; do ./mine node 2>>$p.log & done; x=$(paxon status)",
		"paxon: an error, which isn't a call",
		"cmd/paxon   a row in a map of the folders",
		"´´´",
	)})
	require.NoError(t, err)
	var found []string
	for _, c := range all {
		found = append(found, fmt.Sprintf("%v %q %v", c.At, c.Args, c.Mention))
	}
	require.Equal(t, []string{
		`a.md:4 ["cluster" "-n" "4"] false`,
		`a.md:4 ["kv"] false`,
		`a.md:5 ["explore" "--changes" "a;b c" "--variant=$V"] false`,
		`a.md:7 ["check"] false`,
		`a.md:8 ["backup" "-"] false`,
		`a.md:10 ["node"] false`,
		`a.md:10 ["status"] false`,
		`a.md:1 ["sim" "--seeds"] true`,
	}, found)
}
