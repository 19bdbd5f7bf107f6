package course

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"codeberg.org/go-fonts/dejavu/dejavusanscondensed"
	"codeberg.org/go-fonts/dejavu/dejavusanscondensedbold"
	"codeberg.org/go-pdf/fpdf"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/slide"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/stories"
)

const site = "https://example.org/paxos/"

var printer = stories.Printer{Words: tell.Lamport, URL: site}

func builtIn(t *testing.T) teach.Content {
	t.Helper()
	all, err := stories.All()
	require.NoError(t, err)
	lectures, err := stories.Lectures(all)
	require.NoError(t, err)
	return teach.Content{Stories: all, Lectures: lectures, Lecture: &lectures[1]}
}

// letters is a text without its spaces and its marks of style.
func letters(text string) string { return strings.NewReplacer(" ", "", "*", "", "`", "").Replace(text) }

func (p page) letters() string {
	var b strings.Builder
	for _, s := range p.Shapes {
		b.WriteString(s.Text)
	}
	return letters(b.String())
}

// checkDeck demands a page for each sentence, in order. No text may be out of sight or lie on another.
func checkDeck(t *testing.T, c Course, known []teach.Story, l teach.Lecture) {
	t.Helper()
	d := deck{Course: c, known: known}
	l, err := d.lecture(l)
	require.NoError(t, err)
	for _, part := range l.Parts {
		pages := d.pages[part.Page-1:]
		require.NotEmpty(t, pages[0].bookmark)
		n := slices.IndexFunc(known, func(s teach.Story) bool { return s.Name == part.Story })
		if n < 0 {
			continue
		}
		for _, step := range append(known[n].Steps, teach.Step{Text: known[n].Task.Text}) {
			require.Contains(t, pages[0].letters(), letters(c.Words.Say(step.Text)))
			require.Contains(t, pages[0].letters(), site+"#story="+part.Story)
			if pages = pages[1:]; len(step.Answers) > 0 && !c.Students {
				require.Contains(t, pages[0].letters(), letters(c.Words.Say(step.Answers[0].Why)))
				pages = pages[1:]
			}
		}
	}
	for _, p := range d.pages {
		assert.Empty(t, flaws(p.Page), "%.60s", p.letters())
	}
}

func flaws(p *slide.Page) (found []string) {
	var texts []slide.Shape
	for _, s := range p.Shapes {
		if s.Text == "" {
			continue
		}
		if s.X < 0 || s.X+s.W > p.Width || s.Y < s.H || s.Y > p.Height {
			found = append(found, s.Text+" is out of sight")
		}
		for _, o := range texts {
			if s.X+1 < o.X+o.W && o.X+1 < s.X+s.W && s.Y-0.72*s.H < o.Y && o.Y-0.72*o.H < s.Y {
				found = append(found, s.Text+" lies on "+o.Text)
			}
		}
		texts = append(texts, s)
	}
	return found
}

func TestEachSentenceOfTheLectureHasItsPage(t *testing.T) {
	content := builtIn(t)
	checkDeck(t, Course{Printer: printer}, content.Stories, *content.Lecture)
}

func TestTheRulesOfCASPaxosFitOnTheirSlides(t *testing.T) {
	parts := []teach.Part{{Slides: "cas-idea"}, {Slides: "cas-algorithm"}, {Slides: "cas-summary"}}
	checkDeck(t, Course{Printer: printer}, builtIn(t).Stories, teach.Lecture{Parts: parts})
}

func TestEachPlanHasAboutAMinuteForASlide(t *testing.T) {
	content := builtIn(t)
	d := deck{Printer: printer, known: content.Stories}
	for _, l := range content.Lectures {
		d.pages = nil
		_, err := d.lecture(l)
		require.NoError(t, err)
		minutes := 0
		for _, part := range l.Parts {
			minutes += part.Minutes
		}
		assert.LessOrEqual(t, float64(len(d.pages)), 1.2*float64(minutes), l.Name)
	}
}

func TestTheLectureOnCASPaxosExplainsItsNameAndCanBeRead(t *testing.T) {
	content := builtIn(t)
	n := slices.IndexFunc(content.Lectures, func(l teach.Lecture) bool { return l.Name == "caspaxos" })
	d := deck{Printer: printer, known: content.Stories}
	l, err := d.lecture(content.Lectures[n])
	require.NoError(t, err)
	assert.Regexp(t, "Rystsov.*CASiscompare-and-set", d.pages[0].letters())
	files, err := printer.Papers(l, content.Stories)
	require.NoError(t, err)
	assert.Contains(t, string(files[Handout]), "CAS is <em>compare-and-set</em>")

	for _, step := range []string{
		"cas-tombstone&step=5", "cas-late-accept&step=6", "cas-members&step=3", "cas-members&step=6",
	} {
		n := slices.IndexFunc(d.pages, func(p page) bool { return strings.Contains(p.letters(), step) })
		for _, s := range d.pages[n].Shapes {
			if s.Text != "" {
				require.Greater(t, s.H, 9.0, "the size of %q in %s, which has a long set-up", s.Text, step)
			}
		}
	}
}

func TestEachPlanHasOnlyItsOwnSlides(t *testing.T) {
	content := builtIn(t)
	content.Lectures[0].Parts = []teach.Part{{Slides: "problem"}, {Slides: "raft"}}
	for n := 1; n < len(content.Lectures); n++ {
		content.Lectures[n].Parts = []teach.Part{{Slides: "raft"}}
	}
	made, files, err := Course{Printer: printer}.Make(content)
	require.NoError(t, err)
	for n, l := range made.Lectures {
		pages := bytes.Count(files[l.PDF], []byte("/Type /Page\n"))
		require.Equal(t, []int{5, 2, 2, 2, 2}[n], pages, l.Name)
		require.Equal(t, pages, l.Parts[len(l.Parts)-1].Page)
		require.Equal(t, l.Name == stories.MainLecture, l.PDF == Slides)
	}
	require.Contains(t, string(files[Notes]), "<td>2</td>", "the page of the one part")
}

func TestOnlyPaxonsOwnStaleFilesAreRemoved(t *testing.T) {
	content := builtIn(t)
	for n := range content.Lectures {
		content.Lectures[n].Parts = []teach.Part{{Slides: "pause"}}
	}
	content.Lecture = &teach.Lecture{Parts: content.Lecture.Parts} // So each plan has its slides-*.pdf.
	_, files, err := Course{Printer: printer}.Make(content)
	require.NoError(t, err)
	ours, theirs := t.TempDir(), t.TempDir()
	for name, data := range files {
		require.NoError(t, os.WriteFile(filepath.Join(ours, name), data, 0o600))
		require.NoError(t, os.WriteFile(filepath.Join(theirs, name), []byte("%PDF-1.4 on Paxon"), 0o600))
	}
	left := func(dir string, present map[string][]byte) (names []string) {
		require.NoError(t, RemoveStale(dir, present))
		entries, err := os.ReadDir(dir)
		require.NoError(t, err)
		for _, e := range entries {
			names = append(names, e.Name())
		}
		return names
	}
	require.Len(t, left(theirs, nil), len(files))
	require.Len(t, left(ours, files), len(files))
	require.ElementsMatch(t, []string{Slides, Handout, topicsFile}, left(ours, nil))
}

func TestTheProofNamesStoriesThatExist(t *testing.T) {
	d := deck{Printer: printer}
	d.proof()
	text, named := d.pages[len(d.pages)-1].letters(), 0
	for _, s := range builtIn(t).Stories {
		if strings.Contains(s.Name, "-") && strings.Contains(text, "."+s.Name) {
			named++
		}
	}
	require.Equal(t, 5, named, "one for each rule: %s", text)
}

func TestEachPlanIntroducesTheLogBeforeItUsesIt(t *testing.T) {
	content := builtIn(t)
	for _, l := range content.Lectures {
		for _, part := range l.Parts {
			if part.Slides == "log" {
				break
			}
			n := slices.IndexFunc(content.Stories, func(s teach.Story) bool { return s.Name == part.Story })
			for i := 0; n >= 0 && i < len(content.Stories[n].Steps); i++ {
				text := content.Stories[n].Steps[i].Text
				assert.NotRegexp(t, `\b(log|instance|learner|deliver|broadcast)s?\b`, text, l.Name)
			}
		}
	}
}

func TestTheRuleOfTheDiskStandsOnce(t *testing.T) {
	rules := fmt.Sprint(printer.Algorithm())
	assert.Len(t, regexp.MustCompile(`(?i)fsync|disk`).FindAllString(rules, -1), 1, rules)
}

func TestEachTopicHasSlides(t *testing.T) {
	require.ElementsMatch(t, stories.Topics(), slices.Collect(maps.Keys(topics())))
}

func TestTextIsMeasuredAsTheFontSetsIt(t *testing.T) {
	f := fpdf.New("", "pt", "", "")
	for style, ttf := range map[string][]byte{"": dejavusanscondensed.TTF, "B": dejavusanscondensedbold.TTF} {
		f.AddUTF8FontFromBytes(font, style, bytes.Clone(ttf))
		f.SetFont(font, style, 100)
		for r := ' '; r <= '~'; r++ {
			assert.InDelta(t, f.GetStringWidth(string(r)),
				slide.Style{Size: 100, Bold: style == "B"}.Measure(string(r)), 1, "%q%s", r, style)
		}
	}
}

func TestStudentsGetNoAnswers(t *testing.T) {
	content := builtIn(t)
	content.Lectures, content.Lecture = content.Lectures[:1], &content.Lectures[0]
	texts := map[bool]string{}
	for _, students := range []bool{true, false} { // The first must leave the content as it is.
		made, files, err := Course{printer, students}.Make(content)
		require.NoError(t, err)
		require.Len(t, files, len(made.Papers)+1, "the papers, and %s", topicsFile)
		require.True(t, bytes.HasPrefix(files[Slides], []byte("%PDF-")))
		require.Equal(t, 2, made.Lecture.Parts[0].Page)
		require.Contains(t, string(files[Handout]), ">"+site+"#story=no-failure&amp;step=7<")
		script, err := json.Marshal(made)
		require.NoError(t, err)
		texts[students] = string(script) + string(files[Handout]) + string(files[Notes])
	}
	first := content.Stories[0]
	for _, secret := range []string{
		first.Task.How, first.Steps[0].Notes, content.Lecture.Parts[0].Notes, `"solution"`, `"notes"`, Notes,
	} {
		assert.True(t, strings.Contains(texts[false], secret), secret)
		assert.False(t, strings.Contains(texts[true], secret), secret)
	}
	checkDeck(t, Course{printer, true}, content.Stories, *content.Lecture)
}

func TestAnOwnSeasonMayHideOneThatTheLectureUses(t *testing.T) {
	own, err := catalog.New(seasons.Season{
		Name: "votes", Assumes: "nothing", Excludes: []string{"roles"},
		Apply: func(v seasons.Variant) seasons.Variant { return v },
	})
	require.NoError(t, err)
	c, content := Course{Printer: printer}, builtIn(t)
	c.Library.Catalog, content.Lectures = own, nil
	content.Lecture.Parts = []teach.Part{{Story: "multi-following", Minutes: 1}}
	_, _, err = c.Make(content)
	require.NoError(t, err)
}

func TestATitleMayHaveAnyCharacter(t *testing.T) {
	const title = `<b>) \ 日本 🙂`
	content := builtIn(t)
	content.Stories[0].Title, content.Lectures = title, nil
	content.Lecture = &teach.Lecture{Title: title, Parts: []teach.Part{{Story: content.Stories[0].Name}}}
	_, files, err := Course{Printer: printer}.Make(content)
	require.NoError(t, err)
	require.NotContains(t, string(files[Handout]), "<b>)")
	const end = "\x65\xe5\x67\x2c\x00 \xff\xfd)" // In UTF-16, with a replacement for the last character.
	require.Equal(t, 3, bytes.Count(files[Slides], []byte(end)), "the title and two bookmarks")
}

func TestASlideNamesThePropertyThatHasFallen(t *testing.T) {
	d := deck{Printer: printer, known: builtIn(t).Stories}
	_, err := d.lecture(teach.Lecture{Parts: []teach.Part{{Story: "cas-change"}}})
	require.NoError(t, err)
	var judged []string
	for _, p := range d.pages {
		if strings.Contains(p.letters(), letters("one chain of states has fallen")) {
			judged = append(judged, p.letters())
		}
	}
	require.Len(t, judged, 1)
	require.Contains(t, judged[0], letters("Two chains"))
}

func TestTheNotesCallSlidesByTheirTitles(t *testing.T) {
	l := teach.Lecture{Parts: []teach.Part{{Slides: "cas-idea"}}}
	_, files, err := Course{Printer: printer}.Make(teach.Content{Lecture: &l})
	require.NoError(t, err)
	require.Contains(t, string(files[Notes]), "Slides: What CAS means")
}
