package course

import (
	"strconv"

	"paxon/internal/tooling/scene"
	"paxon/internal/tooling/slide"
)

func (d *deck) proof() {
	d.rounds("The proof · The claim",
		"A value is *chosen* once a quorum, any majority, has accepted it in one round. "+
			"Claim: if X is chosen in round k, then every higher round m writes X.", 1,
		"Agreement follows: a value is decided only if it is chosen, and chosen only if a round writes it.",
		"The proof is an induction on m. Suppose that all rounds from k to m − 1 write X, or nothing.")
	d.majorities()
	d.order()
	d.rounds("The proof · The highest round",
		"So the highest round among the answers lies between k and m − 1. "+
			"By the induction its value is X, and the proposer of round m adopts it.", 2,
		"An answer may have Y, from a round below k. To adopt just any value would break agreement.",
		"The proposer never learns whether X is chosen. It only acts as if it were.")
	d.table("The proof · What it has used",
		"Each rule carries one step. Without it, a run chooses two values.",
		[]float64{0.36, 0.38, 0.26},
		[]string{"The rule", "The step", "The story"},
		[]string{"Wait for a quorum.", "Some copy is in both quorums.", "`why-a-majority`"},
		[]string{"Keep the promise.", "That copy voted before it answered.", "`lost-promise`"},
		[]string{"Store before you answer.", "It still knows its vote.", "`ack-before-force`"},
		[]string{"Adopt from the highest round.", "Round m writes X.", "`read-ignored`"},
		[]string{"Use a round only once.", "A round has one value.", "`rounds-restart`"})
}

// rounds adds a slide with the table of a run, of which the last row is open or filled.
func (d *deck) rounds(title, text string, step int, remarks ...string) {
	cell := func(state string, values ...string) scene.Cell {
		return scene.Cell{State: state, Values: values}
	}
	x, none := cell("accepted", "X"), scene.Cell{}
	chosen := &scene.Fact{Text: "chosen:", Values: x.Values}
	last := scene.Row{Name: "m", Cells: make([]scene.Cell, 5), Note: &scene.Fact{Text: "writes which value?"}}
	if step == 2 {
		last.Cells = []scene.Cell{none, none, cell("promised", "X"), cell("promised"), cell("promised", "Y")}
		last.Cells[2].Marked, last.Note = true, &scene.Fact{Text: "must write", Values: []string{"X"}}
	}
	p, a := d.begin(title, text, "")
	p.Grid(slide.Area{X: a.X, Y: a.Y - 20, W: 520, H: a.H + 60}, scene.Grid{
		Head: []string{d.Words.Say("round"), "p1", "p2", "p3", "p4", "p5"},
		Rows: []scene.Row{
			{Name: "k − 1", Cells: []scene.Cell{none, none, none, none, cell("accepted", "Y")}},
			{Name: "k", Cells: []scene.Cell{x, x, x, none, none}, Note: chosen},
			{Name: "k + 1", Cells: []scene.Cell{none, x, none, none, none}},
			last,
		},
	}, 20)
	a.X, a.W, a.Y, a.H = a.X+570, a.W-570, a.Y+30, 150
	for _, remark := range remarks {
		a.Y = p.Paragraph(a, body(20), d.Words.Say(remark)) + 24
	}
}

func (d *deck) majorities() {
	p, _ := d.begin("The proof · Quorums meet", "A quorum has accepted X in round k, and a quorum "+
		"answers the READ of round m. Some copy is in both.", "")
	x := slide.ColourOf("X")
	votes, answers := slide.Area{X: 60, Y: 240, W: 500, H: 150}, slide.Area{X: 400, Y: 270, W: 500, H: 150}
	p.Box(votes, 40, x.Pale(), slide.None)
	p.Box(answers, 40, slide.Panel, slide.Accent).Thickness = 2
	p.Box(votes, 40, slide.None, x).Thickness = 2
	p.Write(at(84, 226), body(20), slide.Words(d.Words.Say("accepted X in round k")))
	p.Write(at(670, 450), body(20), slide.Words(d.Words.Say("promised round m")))
	for n, state := range []string{"has X", "has X", "reports X", "no value", "reports Y"} {
		fill := slide.Paper
		if n == 2 {
			fill = slide.Lit
		}
		d.node(p, at(144+168*float64(n), 330), 124, fill, "p"+strconv.Itoa(n+1), state)
	}
}

func (d *deck) order() {
	p, _ := d.begin("The proof · The promise", "That copy has accepted X before it answered round m. "+
		"So it reports a value of round k, or of a round between k and m.", "")
	for n, order := range [][3]string{
		{"✓ It votes first.", "accepts X in round k", "promises m, and reports X"},
		{"✗ It promises first.", "promises m", "must refuse round k"},
	} {
		y, colour := 260+150*float64(n), []slide.Colour{slide.Good, slide.Bad}[n]
		p.Write(at(slide.Margin, y+7), slide.Style{Size: 20, Colour: colour, Bold: true},
			slide.Words(order[0]))
		p.Arrow(slide.Rule, 2, at(262, y), at(916, y))
		d.node(p, at(420, y), 260, slide.Paper, "p3", order[1])
		d.node(p, at(730, y), 280, slide.Paper, "p3", order[2])
	}
	p.Write(at(290, 480), slide.Style{Size: 18, Colour: slide.Muted},
		slide.Words("Then p3 would not be in the quorum that has accepted X."))
}
