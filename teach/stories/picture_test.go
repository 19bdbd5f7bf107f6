package stories_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
	"paxon/teach"
)

func TestSomePicturesShowWhatTheirStepsSay(t *testing.T) {
	holdAgainstPictures(t, []teach.Story{
		story(t, "no-failure"), story(t, "winter"), story(t, "byzantine-equivocation"),
		story(t, "fast-coordinated"), story(t, "raft"), story(t, "figure-3"),
	})
}

func holdAgainstPictures(t *testing.T, some []teach.Story) {
	t.Helper()
	for _, s := range some {
		for _, fault := range disagreements(t, s) {
			t.Errorf("%s, %s", s.Name, fault)
		}
	}
}

func TestAStepThatDisagreesWithItsPictureFails(t *testing.T) {
	for text, fault := range map[string]string{
		"p1 proposes Y.":                       "the value Y",
		"p1 sends DECISION.":                   "the message DECISION",
		"p1 writes in round 2.":                "ballot 2",
		"X is in L2.":                          "slot 2",
		"That takes two message delays.":       "a decision",
		"p2 crashes.":                          "p2 crashes",
		"p2 decides X.":                        "p2 decides X",
		"p2 elects p3.":                        "p2 elects p3",
		"p2 stays silent.":                     "p2 stays silent",
		"Next, p3 crashes.":                    "p3 crashes",
		"p1 holds the permission.":             "permission",
		"p1 waits for an fsync.":               "fsync",
		"The votes are X, X and X: is it so?":  "the votes X X X",
		"Suppose that p2 crashes. Is Y there?": "",
	} {
		s := story(t, "no-failure")
		s.Steps[3].Text = text
		faults := disagreements(t, s)
		if fault == "" {
			assert.Empty(t, faults, text)
		} else if assert.Len(t, faults, 1, text) {
			assert.Contains(t, faults[0], fault)
		}
	}
}

// disagreements plays a story in the default words, and holds each step against its picture.
//
// A question claims nothing, and neither does a sentence about what could be. A sentence that begins with
// "Next," is about the picture of the following step.
func disagreements(t *testing.T, s teach.Story) (faults []string) {
	t.Helper()
	d, content := &teach.Desk{}, &teach.Content{Stories: []teach.Story{s}}
	handle(t, d, teach.Request{Op: "load", Text: "story=" + s.Name, Content: content})
	views := []*teach.View{handle(t, d, teach.Request{Op: "words", Text: "lamport"}).View}
	for range s.Steps {
		views = append(views, handle(t, d, teach.Request{Op: "turn", Number: 1}).View)
	}
	sentences := regexp.MustCompile(`[^.?:]+(\.\w[^.?:]*)*[.?:]`)
	unreal := regexp.MustCompile(`^(Suppose|If) |\?$|\b(could|would|may|can|about to)\b`)
	for n, v := range views[:len(s.Steps)] {
		require.Equal(t, n+1, v.Story.Step)
		found := slices.Concat(cardsAgainstTable(v), rulesAgainstRecord(v))
		for _, sentence := range sentences.FindAllString(strings.ReplaceAll(v.Story.Text, "*", ""), -1) {
			switch sentence = strings.TrimSpace(sentence); {
			case unreal.MatchString(sentence):
			case strings.HasPrefix(sentence, "Next,"):
				found = append(found, pictureOf(views[n+1]).lacks(sentence)...)
			default:
				found = append(found, pictureOf(v).lacks(sentence)...)
			}
		}
		for _, fault := range found {
			faults = append(faults, fmt.Sprintf("step %d: %s", n+1, fault))
		}
	}
	return faults
}

// picture is what a step has in sight.
type picture struct {
	cards  map[string]string // By name, with the marks in its lane of the record.
	drawn  string            // The cards, the messages, the sets, the table and the record.
	told   string            // The rules, and the sentence below the stage.
	delays []int             // The numbers of the message delays that end with a decision.
	votes  []string          // The accepted values of each row of the table, sorted.
}

func spoken(f scene.Fact) string {
	return strings.Join(slices.Concat([]string{f.Text}, f.Values, []string{f.After}), " ") + "; "
}

func pictureOf(v *teach.View) *picture {
	p, records := &picture{cards: map[string]string{}}, v.Records
	if records == nil { // Runs side by side take the place of the stage.
		records = []teach.Record{v.Record}
		p.addStage(v)
		p.addPanels(v)
	}
	styles := map[string]string{"read": "Prepare; ", "write": "Accept; ", "decision": "DECISION; "}
	for _, r := range records {
		for _, d := range r.Delays {
			if d.X > r.From {
				p.drawn += d.Text + "; "
				decides := func(m teach.Mark) bool { return m.X == d.X && m.Kind == "decision" }
				if slices.ContainsFunc(r.Marks, decides) {
					p.delays = append(p.delays, d.Number)
				}
			}
		}
		for _, hop := range r.Hops { // An arrow that has not arrived has no name, but has its style.
			if hop.End > r.From && hop.Fate == "lost" {
				p.drawn += styles[hop.Kind]
			}
		}
		for n, lane := range r.Lanes { // Without a stage, silence is a lane that no arrow leaves.
			leaves := func(h teach.Hop) bool { return h.From == n+1 }
			if v.Records != nil && !slices.ContainsFunc(r.Hops, leaves) {
				p.cards[lane] += "silent; "
			}
		}
		for _, m := range r.Marks {
			if m.X >= r.From {
				p.cards[r.Lanes[m.Lane-1]] += m.Kind + " " + m.Value + "; "
			}
		}
	}
	for _, card := range p.cards {
		p.drawn += card
	}
	return p
}

func (p *picture) addStage(v *teach.View) {
	for _, a := range v.Stage.Nodes {
		p.cards[a.Name] = a.Note + "; "
		for _, f := range a.Facts {
			p.cards[a.Name] += spoken(f)
		}
		if a.Down {
			p.cards[a.Name] += "crash ; "
		}
		if a.Leads {
			p.drawn += a.Name + " leads; "
		}
	}
	for _, m := range v.Stage.Messages {
		p.drawn += spoken(scene.Fact{Text: m.Text, Values: m.Values, After: m.After})
	}
	for _, q := range v.Stage.Quorums {
		p.drawn += q.Text + "; "
	}
}

func (p *picture) addPanels(v *teach.View) {
	if p.told = v.Sentence; v.Algorithm != nil {
		p.told += fmt.Sprint(v.Algorithm.Lines)
	}
	for _, g := range v.Grids[:min(1, len(v.Grids))] {
		p.drawn += g.Title + "; "
		for _, column := range g.Head[1:] {
			p.drawn += g.Head[0] + " " + column + "; "
		}
		for _, row := range g.Rows {
			var votes []string
			name := g.Head[0] + " " + row.Name + " "
			for _, c := range row.Cells {
				p.drawn += spoken(scene.Fact{Text: name + c.Text, Values: c.Values})
				if c.State == "accepted" {
					votes = append(votes, c.Values...)
				}
			}
			p.votes = append(p.votes, strings.Join(slices.Sorted(slices.Values(votes)), " "))
		}
	}
}

const (
	value   = `(?:\b[UWXYZ]\b|\bm\b'?|no-op)`
	message = `\b(?:Prepare(?:All)?|Promise(?:All)?|Accept(?:ed)?|Nack|RequestVote|Append|[A-Z]{3,})`
)

func has(text, pattern string) bool { return regexp.MustCompile(pattern).MatchString(text) }

// lacks lists what a sentence names and the picture does not show. What it denies need not be there.
func (p *picture) lacks(sentence string) (faults []string) {
	said := regexp.MustCompile(`\b([Nn]o|not|never|without|cannot)\b[^,]*`).ReplaceAllStringFunc(
		strings.ReplaceAll(sentence, "no-op", "noop"), func(string) string { return "" })
	said = strings.ReplaceAll(said, "noop", "no-op")
	each := func(pattern, kind string, shown func(m []string) bool) {
		for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(said, -1) {
			if !shown(m) {
				faults = append(faults, fmt.Sprintf("the picture lacks %s%s: %q", kind, m[0], sentence))
			}
		}
	}
	each(value, "the value ", func(m []string) bool { return has(p.drawn, ` `+m[0]+`[ ;]`) })
	each(`(`+message+`)s?\b`, "the message ", func(m []string) bool {
		return has(p.drawn+p.told, `\b`+m[1]+`s?\b`)
	})
	if strings.Contains(said, "message delays") {
		counts := []string{"two", "three", "four", "five", "six"}
		pattern := `(?:after|takes|waited|waits|in|, and) (` + strings.Join(counts, "|") +
			`) (?:message|in|with|here)`
		each(pattern, "a decision: ", func(m []string) bool {
			return slices.Contains(p.delays, slices.Index(counts, m[1])+2)
		})
	}
	each(`\b(ballot|term) (\d+)`, "", func(m []string) bool {
		return has(p.drawn, `(ballot|term|in|promised|`+message+`) `+m[2]+`\b`)
	})
	each(`\bslot ([2-9])`, "", func(m []string) bool { return has(p.drawn, m[0]) })
	each(`(p\d) crashes`, "that ", func(m []string) bool { return has(p.cards[m[1]], "crash") })
	each(`(p\d) (?:decides|delivers) (`+value+`)`, "that ", func(m []string) bool {
		return has(p.cards[m[1]], `(decided|decision|log)[^;]* `+m[2])
	})
	each(`(p\d) elects (p\d)`, "that ", func(m []string) bool {
		return has(p.cards[m[1]], "elects "+m[2]) ||
			(m[1] == m[2] || !has(p.drawn, "elects")) && has(p.drawn, m[2]+" leads")
	})
	each(`(p\d) stays silent`, "that ", func(m []string) bool {
		card := p.cards[m[1]]
		return has(card, "silent|saving") || has(card, "crash") && !has(card, "start")
	})
	each(`holds (a|the) permission`, "", func([]string) bool { return has(p.drawn, "permission for") })
	each(`time-outs? \w+ p\d fires?`, "that the ", func([]string) bool { return has(p.drawn, "time-out") })
	each(`names a leader by heartbeats`, "how it ", func([]string) bool { return has(p.drawn, "HEARTBEAT") })
	each(`fsync`, "an ", func([]string) bool { return has(p.drawn, "fsync|saving") })
	if list := regexp.MustCompile(`[XY], [XY] and [XY]`).FindString(said); list != "" {
		named := regexp.MustCompile(value).FindAllString(list, -1)
		votes := strings.Join(slices.Sorted(slices.Values(named)), " ")
		if len(p.votes) == 0 || p.votes[len(p.votes)-1] != votes {
			faults = append(faults, fmt.Sprintf("the picture lacks the votes %s: %q", votes, sentence))
		}
	}
	return faults
}

// cardsAgainstTable demands that the table has each vote that a card shows, if it has the ballot's slot.
func cardsAgainstTable(v *teach.View) (faults []string) {
	if len(v.Grids) == 0 || !has(v.Grids[0].Title, `^Who has accepted what( in slot 1)?$`) {
		return nil
	}
	g := v.Grids[0]
	for _, a := range v.Stage.Nodes {
		for _, f := range a.Facts {
			column := slices.Index(g.Head, a.Name) - 1
			if f.Text != "accepted" || column < 0 || strings.Contains(f.After, "slot") {
				continue
			}
			if !slices.ContainsFunc(g.Rows, func(row scene.Row) bool {
				c := row.Cells[column]
				return row.Name == strings.TrimPrefix(f.After, "in ") && c.State == "accepted" &&
					slices.Contains(c.Values, f.Values[0])
			}) {
				faults = append(faults,
					fmt.Sprintf("the card of %s says %q, and the table does not", a.Name, spoken(f)))
			}
		}
	}
	return faults
}

// rulesAgainstRecord demands that a run with a decision has each message that the rules always send.
func rulesAgainstRecord(v *teach.View) (faults []string) {
	decided := slices.ContainsFunc(v.Record.Marks, func(m teach.Mark) bool {
		return m.Kind == "decision" && m.Value != "no-op" // Mencius skips without a vote.
	})
	if v.Algorithm == nil || !decided || len(v.Record.Delays) == 0 {
		return nil
	}
	sent := fmt.Sprint(v.Record.Delays, v.Stage.Messages)
	for _, line := range v.Algorithm.Lines {
		if has(line.Text, `^(If|Otherwise|After|Without|On) `) || line.Role == "New leader" {
			continue
		}
		for _, name := range regexp.MustCompile(message).FindAllString(line.Text, -1) {
			if !has(sent, `\b`+name) {
				faults = append(faults,
					fmt.Sprintf("the run has no %s, which a rule demands: %q", name, line.Text))
			}
		}
	}
	return faults
}
