package labcmd

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// saved writes pairs as zipped takes them into a new folder.
func saved(t *testing.T, pairs ...string) string {
	t.Helper()
	dir := t.TempDir()
	for ; len(pairs) > 0; pairs = pairs[2:] {
		path := filepath.Join(dir, pairs[0])
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		if target, link := strings.CutPrefix(pairs[1], "->"); link {
			require.NoError(t, os.Symlink(target, path))
		} else {
			require.NoError(t, os.WriteFile(path, []byte(pairs[1]), 0o600))
		}
	}
	return dir
}

// found has a line for each skipped file, and for each submission with its answer or its error.
func found(t *testing.T, lab, pattern string, pairs ...string) []string {
	t.Helper()
	dir := saved(t, pairs...)
	paths, _ := filepath.Glob(filepath.Join(dir, pattern))
	g, err := newGrading(Grade{Submissions: paths, Lab: lab})
	require.NoError(t, err)
	var b strings.Builder
	g.find(t.Context(), newExplorer(t.TempDir()), &b)
	require.NoError(t, g.choose())
	for _, p := range g.places {
		if answer, beside, err := p.answer(g.lab); err != nil {
			fmt.Fprintf(&b, "%s: %s\n", p.name, strings.Split(err.Error(), ": expected")[0])
		} else {
			fmt.Fprintln(&b, p.name, p.below(answer.name), beside)
		}
	}
	return strings.Split(strings.ReplaceAll(strings.TrimSpace(b.String()), dir+"/", ""), "\n")
}

func TestExportsOfCourseSystems(t *testing.T) {
	const commands, part = "log/commands.txt", "package lab4"
	work := zipped(t, commands, "", "__MACOSX/log/._commands.txt", "")
	assert.Equal(t, []string{
		"Skipped moodle.zip/index.html, which is no submission.",
		"moodle.zip/Ada L_1_assignsubmission_file log []",
		"moodle.zip/Bob_2 Bob_2_assignsubmission_file/a.ZIP/log [Bob_2_assignsubmission_onlinetext]",
		"moodle.zip/Cy_3_assignsubmission_file: it has no answer to this lab (log.rar)",
	}, found(t, "", "*", "moodle.zip", zipped(t, "index.html", "#run=x",
		"Ada L_1_assignsubmission_file/"+commands, "", "Bob_2_assignsubmission_file/a.ZIP", work,
		"Bob_2_assignsubmission_onlinetext/onlinetext.html", "",
		"Cy_3_assignsubmission_file/log.rar", "\x00")))
	assert.Equal(t, []string{
		"canvas/ada_1_5_link.go ada_1_5_link.go []",
		"canvas/bob_LATE_2 bob_LATE_2_6_link-1.go [bob_LATE_2_7_report.pdf]",
		"canvas/cy_3: it has 2 answers (cy_3_8_a.go, cy_3_9_b.go)",
	}, found(t, "", "*", "canvas/ada_1_5_link.go", part, "canvas/bob_LATE_2_6_link-1.go", part,
		"canvas/bob_LATE_2_7_report.pdf", "", "canvas/cy_3_8_a.go", part, "canvas/cy_3_9_b.go", part))
	assert.Equal(t, []string{
		"Skipped g.zip/export/submission_metadata.yml, which is no submission.",
		"g.zip/export/submission_1 log []",
		"g.zip/export/submission_2: it has no answer to this lab (node.py)",
	}, found(t, "", "*", "g.zip", zipped(t, "export/submission_1/"+commands, "",
		"export/submission_2/node.py", "", "export/submission_metadata.yml", "")))
	for _, pattern := range []string{"*", "class/*"} {
		assert.Equal(t, []string{"class/labs-ada lab4 [.github lab3]", "class/labs-bob labs-bob []"},
			found(t, "4", pattern, "class/labs-ada/lab3/a.go", "package lab3",
				"class/labs-ada/lab4/a.go", part, "class/labs-bob/a.go", part,
				"class/labs-ada/.github/x.yml", "", "class/labs-ada/.git/HEAD", ""))
	}
}

func TestSubmissionsThatAreNoClass(t *testing.T) {
	nested := zipped(t, "commands.txt", "")
	for range mostArchives - 1 {
		nested = zipped(t, "a.zip", nested)
	}
	assert.Equal(t, []string{
		"a.zip a.zip/a.zip []",
		"b.zip: b.zip/a.zip/a.zip/a.zip lies too deep",
		"c.zip: c.zip cannot be unpacked: zip: not a valid zip file",
		"d: it has 2 answers (log, old)",
		"e: it has no answer to this lab (log)",
		"notes.txt: it has no answer to this lab (notes.txt)",
	}, found(t, "", "*", "a.zip", nested, "b.zip", zipped(t, "a.zip", nested), "c.zip", "",
		"d/log/commands.txt", "", "d/old/commands.txt", "", "e/log", "->../d/log", "notes.txt", "Hello"))
	assert.Equal(t, []string{"ada log [docs]"},
		found(t, "", "*", "ada/log/commands.txt", "", "ada/docs/a", ""))
	assert.Equal(t, []string{"a.json a.json []", "b b []", "c c []", "d: it has no answer to this lab (d)"},
		found(t, "", "*", "a.json", "{\n\"variant\": \"paxos\"}", "b", "https://example.org/#run=paxos",
			"c", "https://example.org/%23run%3Dpaxos", "d", "# Notes\nx = 1"))
}

func TestAStudentAloneIsAsInABatch(t *testing.T) {
	const answer, story = "#run=broken/promise-lost", "See https://example.org/#story=hole&step=4"
	for _, c := range []struct {
		lab, want string
		files     []string
	}{
		{"6", "ada lab6 [lab1]", []string{"lab1/a.go", "package lab1", "lab6/link.txt", answer}},
		{"1", "ada lab1 [lab6]", []string{"lab1/a.go", "package lab1", "lab6/link.txt", answer}},
		{
			"1", "ada lab1 [lab2 old]",
			[]string{"lab1/a.go", "package lab1", "lab2/a.go", "package lab2", "old/a.go", "package lab2"},
		},
		{
			"1", "ada lab1 [stories]",
			[]string{"lab1/a.go", "package lab1", "stories/a", story, "stories/b", story, "stories/c", story},
		},
		{"", "ada lab6 [README.md]", []string{"README.md", story, "lab6/link.txt", answer}},
		{"", "ada lab1 [README.md]", []string{"README.md", story, "lab1/a.go", "package lab1"}},
		{"6", "ada lab6 [link.txt]", []string{"link.txt", story, "lab6/link.txt", answer}},
		{
			"6", "ada a.txt [b.txt]",
			[]string{"a.txt", "#story=lost-promise&step=9&run=broken/promise-lost", "b.txt", story},
		},
		{
			"6", "ada: it has no answer to this lab (lab1, lab2)",
			[]string{"lab1/a.go", "package lab1", "lab2/a.go", "package lab2"},
		},
	} {
		var pairs []string
		for file := range slices.Chunk(c.files, 2) {
			pairs = append(pairs, "ada/"+file[0], file[1], "bob/"+file[0], file[1])
		}
		assert.Equal(t, []string{c.want}, found(t, c.lab, "ada", pairs...))
		assert.Equal(t, c.want, found(t, c.lab, "*", pairs...)[0])
	}
}

func TestAClassKeepsTheStudentWithAnotherLab(t *testing.T) {
	assert.Equal(t, []string{"x/ada ada []", "x/bob: it has no answer to this lab (bob)", "x/cy cy []"},
		found(t, "1", "x", "x/ada/a.go", "package lab1", "x/bob/a.go", "package lab2",
			"x/cy/a.go", "package lab1"))
	class := []string{"x/y/ada/a.go", "package lab1"}
	for _, name := range []string{"bob", "cy", "eve"} {
		class = append(class, "x/y/"+name+"/a.go", "package lab2")
	}
	for _, lab := range []string{"1", "3"} {
		assert.Len(t, found(t, lab, "x", class...), 4, "hardly anybody has answered lab %s", lab)
	}
}

func TestArchivesShareALimit(t *testing.T) {
	path := filepath.Join(saved(t, "a.zip", zipped(t, "commands.txt", "12345")), "a.zip")
	e := newExplorer(t.TempDir())
	e.left.bytes = 10
	for range 2 {
		require.NoError(t, e.explore(t.Context(), path, path, 0, e.each).err)
	}
	assert.ErrorContains(t, e.explore(t.Context(), path, path, 0, e.each).err, "too large")
}

func TestAProjectIsCopiedWhole(t *testing.T) {
	const tool = "node_modules/.bin/tool"
	dir := saved(t, "commands.txt", "build: "+tool+"\nrun: true", tool, "->../tool/main",
		"node_modules/tool/main", "#!/bin/sh\r\ncp data/a .env src/engine.js README.md empty/\r\n",
		"data/a", "", ".env", "", "src/engine.js", "", "README.md", "",
		"data/p1.jsonl", "", "data/p1/a", "", "run.txt", "", ".git/HEAD", "", ".#node.py", "->/gone",
		".venv/pyvenv.cfg", "", ".venv/python", "->/bin/sh", "target/a", "")
	require.NoError(t, os.Mkdir(filepath.Join(dir, "empty"), 0o700))
	s, err := readSubmission(dir)
	require.NoError(t, err)
	assert.Equal(t, []string{".venv", "target"}, s.omitted)
	assert.Equal(t, []string{
		".env", "README.md", "commands.txt", "data/a", "node_modules/tool/main", "src/engine.js",
	}, slices.Sorted(maps.Keys(s.project)))
	_, err = s.prepare(t.Context(), t.TempDir(), 1<<30)
	require.NoError(t, err)
	for _, target := range []string{"..", "here/..", dir} {
		_, err = readSubmission(saved(t, "commands.txt", "", "here", "->.", "out", "->"+target))
		assert.ErrorContains(t, err, "leads outside", target)
	}
}

func TestAProjectHasALimitOfBytes(t *testing.T) {
	dir := saved(t, "commands.txt", "", "large", "")
	require.NoError(t, os.Truncate(filepath.Join(dir, "large"), 128<<20+1))
	_, err := readSubmission(dir)
	assert.ErrorContains(t, err, "too much")
}

// students saves files in the folder x, and lists the owner of each submission that a pattern gives.
func students(t *testing.T, pattern, names string) string {
	t.Helper()
	texts := map[string]string{".go": "package lab1", ".txt": "#run=x"}
	var pairs, all []string
	for name := range strings.SplitSeq(names, ",") {
		pairs = append(pairs, "x/"+name, texts[filepath.Ext(name)])
	}
	paths, _ := filepath.Glob(filepath.Join(saved(t, pairs...), pattern))
	g, err := newGrading(Grade{Submissions: paths})
	require.NoError(t, err)
	g.find(t.Context(), newExplorer(t.TempDir()), io.Discard)
	for _, p := range g.places {
		all = append(all, p.student(!g.plain))
	}
	return strings.Join(all, ",")
}

func TestEachStudentHasOneRow(t *testing.T) {
	const file, text = "_assignsubmission_file", "_assignsubmission_onlinetext"
	for _, c := range [][2]string{
		{"a_1_5_copy.go,b_2_link.html,c_LATE_3_text.html,index.html", "a_1,b_2,c_3"},
		{"a_1_link.html,a_2_text.html", "a_1,a_2"},
		{"a_1_5_a.txt,a_LATE_1_6_a-1.txt,b_2_7_a.txt,b_2_8_a.pdf", "a_1,b_2"},
		{"LATE_anon_Zz9aa_5_a.go,anon_12345_text.html", "anon_Zz9aa,anon_12345"},
		{"anon_aB3xQ_5_1_a.go,anon_aB3xQ_6_a.pdf,anon_cD4yR_7_a.go", "anon_aB3xQ,anon_cD4yR"},
		{". A_1" + file + "/a.go,B_2" + file + "/a.go,B_2" + text + "/a.html", ". A_1,B_2"},
		{"Default group" + file + "_a.go,Team 1_2" + file + "_a.go", "Default group,Team 1_2"},
		{"submission_1/a.go,submission_2/a.pdf,submission_metadata.yml", "submission_1,submission_2"},
		{"a_1_5_a.go,._a_1_5_a.go", "a_1"},
		{"a_1_link.html", "a_1"},
		{"A_1" + file + "/link.txt", "A_1"},
	} {
		for _, pattern := range []string{".", "x", "x/*"} {
			assert.Equal(t, c[1], students(t, pattern, c[0]), "%s of %s", pattern, c[0])
		}
	}
	assert.Equal(t, "A_1,submission_2", students(t, "x/*/*", "A_1"+file+"/a.txt,submission_2/link.txt"))
}

func TestPlainNamesKeepTheirRows(t *testing.T) {
	assert.Equal(t, ",", students(t, "x/*", "ada/link_2026_12_30.txt,bob_2.txt"))
	assert.Equal(t, ",", students(t, "x", "ada/a.go,ada/run_1_2_a.log,ada/run_2_2_a.log,bob/a.go"))
	assert.Equal(t, "lab_6,lab_6", students(t, "x/*", "lab_6_1_ada.txt,lab_6_2_bob.txt"))
}
