package course

import (
	"cmp"
	"strconv"

	"paxon/internal/tooling/scene"
	"paxon/internal/tooling/slide"
)

// topic is some slides without a run. Their texts have the paper's words.
type topic struct {
	title string
	draw  func(*deck)
}

// topics has those of stories.Topics.
func topics() map[string]topic {
	return map[string]topic{
		"problem":   {"The problem", (*deck).problem},
		"algorithm": {"The algorithm", (*deck).algorithm},
		"proof":     {"The proof", (*deck).proof},
		"log":       {"The log", (*deck).log},
		"living":    {"A living log", (*deck).living},
		"raft":      {"Multi-Paxos and Raft", (*deck).raft},
		"parts":     {"The parts", (*deck).parts},
		"summary":   {"Summary", (*deck).summary},
		"pause":     {"Pause", (*deck).pause},

		"cas-idea":      {"What CAS means", (*deck).changeIdea},
		"cas-algorithm": {"The rules of CASPaxos", (*deck).changeAlgorithm},
		"cas-summary":   {"Summary of CASPaxos", (*deck).changeSummary},
	}
}

func at(x, y float64) slide.Point { return slide.Point{X: x, Y: y} }

// node draws a card with a name, and a line below it.
func (d *deck) node(p *slide.Page, middle slide.Point, width float64, fill slide.Colour, name, text string) {
	const height = 72
	card := slide.Area{X: middle.X - width/2, Y: middle.Y - height/2, W: width, H: height}
	p.Box(card, 12, fill, slide.Muted)
	p.Centre(at(middle.X, middle.Y-15), width-16, body(18), slide.Words("*"+name+"*"))
	p.Centre(at(middle.X, middle.Y+14), width-16, body(18), slide.Words(d.Words.Say(text)))
}

// table adds a slide with rows of texts. Each column has its part of the width, and the first row its name.
func (d *deck) table(title, text string, widths []float64, rows ...[]string) {
	p, a := d.begin(title, text, "")
	a.Y, a.H = a.Y-20, a.H+20
	const head = 30
	height, style := min(76, (a.H-head)/float64(len(rows)-1)), slide.Style{Size: 15, Colour: slide.Muted}
	for n, row := range rows {
		cell := slide.Area{X: a.X, Y: a.Y + 8, H: height - 10}
		for column, text := range row {
			cell.W = widths[column]*a.W - 22
			p.Paragraph(cell, style, d.Words.Say(text))
			cell.X += widths[column] * a.W
		}
		if style = body(20); n == 0 {
			a.Y += head + 6
		} else {
			p.Line(slide.Rule, 1, at(a.X, a.Y), at(a.X+a.W, a.Y))
			a.Y += height
		}
	}
}

func (d *deck) problem() {
	const title = "The problem"
	p, _ := d.begin(title, "Three servers keep the same data, so that one may crash. The requests X and Y "+
		"reach them in different orders, and their data now differ.", "")
	for n, order := range []string{"applies X, then Y", "applies Y, then X", "applies X, then Y"} {
		y, fill := 220+110*float64(n), slide.Paper
		if n == 1 {
			fill = slide.Lit
		}
		p.Arrow(slide.ColourOf("X"), 2, at(200, 330), at(368, y))
		p.Arrow(slide.ColourOf("Y"), 2, at(760, 330), at(592, y))
		d.node(p, at(480, y), 220, fill, "p"+strconv.Itoa(n+1), order)
	}
	d.node(p, at(125, 330), 150, slide.Paper, "A client", "sends X")
	d.node(p, at(835, 330), 150, slide.Paper, "A client", "sends Y")

	d.table(title, "The servers must agree on which request is first. That is *consensus*: each process may "+
		"propose a value, and one value is decided.", []float64{0.22, 0.78},
		[]string{"", ""},
		[]string{"*Agreement*", "No two processes decide different values."},
		[]string{"*Validity*", "The decided value is one that was proposed."},
		[]string{"*Termination*", "A value is decided once a majority is up, and the network is calm."},
		[]string{"*The faults*", "Processes crash and restart. Messages are lost, late or doubled. " +
			"A crashed process looks like a slow one. No process lies."})

	d.table(title, "The simple ideas all fail. Each failure leads to one rule of Paxos.",
		[]float64{0.3, 0.4, 0.3},
		[]string{"The idea", "How it fails", "The rule"},
		[]string{"One server decides.", "It crashes, and all wait for ever.", "*Ask several.*"},
		[]string{"Any half is enough.", "Two halves choose X and Y.", "*Ask a quorum: any majority.*"},
		[]string{
			"Accept only the first value.", "The votes split, and none has a quorum.",
			"*Allow new rounds.*",
		},
		[]string{"A new round overwrites.", "It replaces a chosen value.", "*Ask first, and adopt.*"})
}

func (d *deck) algorithm() {
	p, a := d.begin("The algorithm", "Lamport's Paxos has two phases: READ, and then WRITE.", "")
	a.Y, a.H = 94, 35
	role := ""
	for n, line := range d.Algorithm() {
		if line.Role != role {
			role, a.Y = line.Role, a.Y+10
			p.Line(slide.Rule, 1, at(a.X, a.Y), at(a.X+a.W, a.Y))
			p.Write(at(a.X, a.Y+26), slide.Style{Size: 18, Colour: slide.Accent, Bold: true},
				slide.Words(role))
		}
		p.Centre(at(a.X+112, a.Y+20), 24, slide.Style{Size: 15, Colour: slide.Muted},
			slide.Words(strconv.Itoa(n+1)))
		p.Paragraph(slide.Area{X: a.X + 134, Y: a.Y + 8, W: a.W - 134, H: 28}, body(20), line.Text)
		a.Y += a.H
	}
}

func (d *deck) log() {
	const title = "The log"
	p, a := d.begin(title, "One consensus orders one request. For many, the servers fill a *log*: each "+
		"position, or *instance*, has a consensus of its own. p3 has not heard of Z yet.", "")
	g := scene.Grid{Head: []string{d.Words.Say("instance"), "1", "2", "3", "4"}}
	for n, known := range []string{"XYZ", "XYZ", "XY"} {
		row := scene.Row{Name: "p" + strconv.Itoa(n+1), Cells: make([]scene.Cell, 4)}
		for l, value := range known {
			row.Cells[l] = scene.Cell{State: "decided", Values: []string{string(value)}}
		}
		g.Rows = append(g.Rows, row)
	}
	p.Grid(slide.Area{X: 180, Y: a.Y, W: 600, H: 2 * a.H}, g, 26)

	d.table(title, "All servers apply the same requests in the same order, so their data stay alike.",
		[]float64{0.2, 0.8},
		[]string{"", ""},
		[]string{"*A client*", "*broadcasts* a request: it hands it in, and waits for a RESPONSE."},
		[]string{"*The leader*", "gets each request in a FORWARD, and proposes it in a free instance."},
		[]string{"*A learner*", "finds out what is chosen, from the votes or from the leader's DECISION."},
		[]string{"*Each server*", "learns, and *delivers* the requests to its application, in order."})
}

func (d *deck) living() {
	p, a := d.begin("A living log", "Five servers fill their logs, and requests keep coming. "+
		"Open the link below, and tap the leader to crash it.", cmp.Or(d.URL, "index.html")+"#living")
	a.Y, a.H = a.Y+20, 70
	for _, question := range []string{
		"Which messages does one request need while the leader stays?",
		"The leader crashes. What must the next one find out before it goes on?",
		"Switch to Raft, and crash its leader. What differs?",
	} {
		p.Paragraph(a, body(26), question)
		a.Y += a.H
	}
}

func (d *deck) raft() {
	d.table("Multi-Paxos and Raft", "In both, a new leader asks a quorum once. "+
		"Each command then takes one round trip.", []float64{0.24, 0.36, 0.4},
		[]string{"", "Multi-Paxos", "Raft"},
		[]string{
			"*A leader's number*", "a round, which belongs to one process",
			"a term, with one vote for each process",
		},
		[]string{
			"*Who can lead*", "any process: the answers bring it the values",
			"only one whose log is as up to date as those of a quorum",
		},
		[]string{"*A follower accepts*", "any instance", "only the entry that follows its log"},
		[]string{"*Earlier values*", "are sent again, in the new round", "keep their term"},
		[]string{"*Chosen is*", "each instance by itself", "a prefix, up to an entry of the leader's term"})
}

func (d *deck) parts() {
	const title = "The parts"
	p, _ := d.begin(title, "The two phases are a read and a write of one object, the *register*. "+
		"A replicated log consists of four such parts.", "")
	for _, use := range [][2]slide.Point{
		{at(420, 236), at(300, 292)}, {at(540, 236), at(660, 292)}, {at(260, 366), at(260, 422)},
	} {
		p.Arrow(slide.Muted, 1.6, use[0], use[1])
	}
	d.node(p, at(480, 200), 420, slide.Paper, "Total order broadcast", "one consensus for each instance")
	d.node(p, at(260, 330), 380, slide.Paper, "Consensus", "read, adopt, write")
	d.node(p, at(700, 330), 380, slide.Paper, "Leader election", "the only part that needs time-outs")
	d.node(p, at(260, 460), 380, slide.Lit, "Register", "quorums, rounds and promises")

	d.table(title, "A variant of Paxos swaps a part, and keeps the others with their proofs.",
		[]float64{0.24, 0.24, 0.52},
		[]string{"The variant", "Swaps", "And so"},
		[]string{"*Multi-Paxos*", "consensus", "a leader sends one READ for all instances."},
		[]string{"*Flexible Paxos*", "the register", "writes need fewer copies, and reads more."},
		[]string{"*Disk Paxos*", "the register", "the copies are shared disks, and one process is enough."},
		[]string{"*Spring*", "the election", "a process that crashes all the time stops nobody."})
}

func (d *deck) summary() {
	d.table("Summary", "Agreement never depends on time. Progress does.", []float64{0.36, 0.64},
		[]string{"", ""},
		[]string{"*Quorums meet.*", "A READ hears of any value that a lower round has chosen."},
		[]string{"*A promise binds.*", "No lower round can still choose a value that the READ has missed."},
		[]string{"*The highest round wins.*", "A proposer adopts its value, so a chosen value stays."},
		[]string{"*The disk comes first.*", "Promises and votes survive a crash."},
		[]string{"*A leader gives progress.*", "It ends the duel of proposers. A wrong one costs only time."})
}

func (d *deck) pause() {
	p, _ := d.begin("Pause", "", "")
	p.Paragraph(slide.Area{X: 160, Y: 200, W: 640, H: 150}, body(32),
		"Until then: a process has accepted X. Can it know whether X is chosen?")
}
