package course

import (
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/slide"
)

// changeIdea names the paper, and has the functions of its §2.2.
func (d *deck) changeIdea() {
	d.table("Denis Rystsov, “CASPaxos: Replicated State Machines without logs”, 2018",
		"CAS is *compare-and-set*: change a value only if it is still the one that you have read. "+
			"It is one of many functions that CASPaxos can apply.", []float64{0.28, 0.72},
		[]string{"The function", "What it makes of the state x, which is a version and a value"},
		[]string{"*Initialise* with v", "If there is no x yet, then (0, v). Otherwise x."},
		[]string{"*Compare and set* v", "If x still has the version 5 that the client has read, " +
			"then (6, v). Otherwise x."},
		[]string{"*Read*", "x, unchanged."},
		[]string{"*Append* v", "x with v at its end. The stories use it to show each change."})
}

// changeAlgorithm has the rules for a change, and the idea of their proof.
func (d *deck) changeAlgorithm() {
	const title = "The rules of CASPaxos"
	d.rules(title, "Proposer", "The two phases of Paxos have a function between them. "+
		"The cache and the marks come on top.")
	d.rules(title, "Copy", "The copies are those of Paxos. Their value v is a whole state, with its marks.")
	d.table("Why the states form one chain", "A quorum has accepted the state s in round k. "+
		"By induction, each higher round m writes a state that was made from s.", []float64{0.3, 0.7},
		[]string{"", ""},
		[]string{"*Quorums meet.*", "Some copy accepts s in round k, and answers the READ of round m."},
		[]string{"*A promise binds.*", "That copy has accepted s first, so it reports k or a higher round."},
		[]string{"*The highest round wins.*", "Its state is s, or was made from s. Round m applies f to it."},
		[]string{
			"*A cache skips no round.*",
			"Without a READ, m goes on from the turn before it, which is k or a higher round.",
		})
}

// changeSummary has the rules for deletion and members, and what each story has shown.
func (d *deck) changeSummary() {
	d.rules("The rules of deletion", "Collector", "A deletion writes a tombstone to a quorum. "+
		"A collection removes it later, in these steps.")
	d.rules("The rules for new members", "Members", "A configuration lists the members and the quorums. "+
		"Its number is its *epoch*.")
	d.table("Summary of CASPaxos", "One register changes by functions, with no log and no leader.",
		[]float64{0.35, 0.65},
		[]string{"", ""},
		[]string{"*A cache needs its promise.*", "After a refusal, a proposer must send a READ again."},
		[]string{"*A refusal is no failure.*", "A mark in the state tells whether the change has happened."},
		[]string{"*A read writes.*", "A state may be answered only once a quorum has it."},
		[]string{"*A removal needs all.*", "All copies get the tombstone, and ages refuse late messages."},
		[]string{"*New copies need the state.*", "Empty ones could form a quorum that has never seen it."})
}

// rules adds slides with the rules of CASPaxos for the role that begins with a word. They keep the numbers
// that they have in free play.
func (d *deck) rules(title, word, text string) {
	const perSlide = 5 // So many fit, even with two lines each.
	all := d.CASPaxos()
	var ofRole []int
	for n, l := range all {
		if strings.HasPrefix(l.Role, d.Words.Say(word)) {
			ofRole = append(ofRole, n)
		}
	}
	for some := range slices.Chunk(ofRole, perSlide) {
		p, a := d.begin(title, text, "")
		heading := slide.Style{Size: 18, Colour: slide.Accent, Bold: true}
		p.Write(at(a.X, a.Y-8), heading, slide.Words(all[some[0]].Role))
		y := a.Y + 6
		for _, n := range some {
			p.Centre(at(a.X+12, y+11), 24, slide.Style{Size: 15, Colour: slide.Muted},
				slide.Words(strconv.Itoa(n+1)))
			y = p.Paragraph(slide.Area{X: a.X + 34, Y: y, W: a.W - 34, H: 52}, body(18), all[n].Text) + 12
		}
	}
}
