package teach

import (
	"cmp"
	"slices"

	"paxon/internal/tooling/scene"
	"paxon/sim"
)

// View is all that the page shows.
type View struct {
	Variant   string    `json:"variant"`
	Level     sim.Level `json:"level"`
	Processes int       `json:"processes"`
	Unfolded  bool      `json:"unfolded,omitempty"`
	OneLevel  bool      `json:"oneLevel,omitempty"` // The variant has no other level.
	Hunted    bool      `json:"hunted,omitempty"`   // The request "hunt" is offered.

	Event    int    `json:"event"`
	Seen     int    `json:"seen"` // The last event that was seen.
	Time     string `json:"time"`
	Sentence string `json:"sentence"`
	Healed   bool   `json:"healed,omitempty"`

	Stage     scene.Scene  `json:"stage"`
	Grids     []scene.Grid `json:"grids,omitempty"`
	Algorithm *Algorithm   `json:"algorithm,omitempty"`
	Record    Record       `json:"record"`
	Records   []Record     `json:"records,omitempty"` // Those of Beside.
	Values    []string     `json:"values,omitempty"`
	// Left is how many events of a story's step, or of a solution, are still to be played.
	Left int `json:"left,omitempty"`

	Picture    Picture    `json:"picture"`
	Beside     []Picture  `json:"beside,omitempty"`
	Cards      []Card     `json:"cards"`
	Coming     []Coming   `json:"coming,omitempty"`
	Folded     int        `json:"folded,omitempty"` // Coming events that are not listed.
	Properties []Property `json:"properties"`
	Fall       *Property  `json:"fall,omitempty"` // The gravest in the run as it was seen.
	Branches   []string   `json:"branches"`
	Branch     int        `json:"branch"`
	Story      *Telling   `json:"story,omitempty"`
	Judged     bool       `json:"judged,omitempty"` // The runs are those of the verdict.
	// Recorded is the last event of a run that cannot change, and otherwise 0. Step is then the text of the
	// events in Sentence, from Verdict.Events.
	Recorded int    `json:"recorded,omitempty"`
	Step     string `json:"step,omitempty"`

	// The operations of a process, with a value and a round that are not used yet.
	Calls  []sim.Call `json:"calls,omitempty"`
	Elects bool       `json:"elects,omitempty"`
	Lies   bool       `json:"lies,omitempty"` // A process can be made to lie.
	Value  string     `json:"value"`
	Round  uint64     `json:"round"`
}

func (d *Desk) view() *View {
	r, s := d.run, d.run.session
	schedule := r.setting
	onlyLevel, _ := r.kind.setting(schedule.Variant)
	v := &View{
		Variant: schedule.Variant, Level: cmp.Or(schedule.Level, sim.LevelAll), Processes: schedule.Processes,
		Unfolded: d.style.unfolded, Event: r.At(), Seen: r.seen(), Time: r.turns[r.At()].at.String(),
		Sentence: r.sentence(r.At()), Healed: s.Healed(), Cards: r.cards(), Properties: r.Properties(),
		Branch: slices.Index(d.branches, r), Judged: d.judged != nil,
		Calls: r.kind.calls(r), Value: s.NextValue(), Round: s.NextRound(),
		OneLevel: onlyLevel != "", Hunted: r.hunted(),
		Elects: s.Elects() && !r.byzantine(), Lies: s.Elects() && r.byzantine(),
	}
	for _, b := range d.branches {
		v.Branches = append(v.Branches, d.style.words.Say(b.name))
	}
	if r.isTaped() && d.content.Verdict != nil {
		v.Judged, v.Recorded, v.Step = true, r.subject.Recorded, r.step(d.content.Verdict.Events)
	}
	var marked []int
	if fall := d.fall(); fall != nil {
		v.Fall = new(r.worded(*fall))
		for _, m := range v.Fall.Moments {
			marked = append(marked, m.Event)
		}
	}
	if r == d.judged {
		marked = append(marked, r.noted)
	}
	if d.story != nil {
		v.Story = d.telling()
	}
	if told := d.scene(); told != nil {
		step := d.story.Steps[d.story.step]
		marked = append(marked, told.marked...)
		for n := range v.Cards {
			v.Cards[n].Marked = slices.Contains(step.Marks, v.Cards[n].Name)
		}
		if step.Beside {
			v.Beside, v.Records = d.beside()
		}
	}
	var inFlight []Arrow
	v.Coming, inFlight, v.Folded = r.coming()
	if !d.story.owns(r) { // A story's plans would give its answers away.
		v.Coming = append(v.Coming, r.plans()...)
	}
	v.Picture = r.picture(marked)
	v.Picture.Arrows = append(v.Picture.Arrows, inFlight...)
	d.setStage(v, marked)
	return v
}

// fall is the violation that the page shows, which may lie after the present event. It is nil for none.
func (d *Desk) fall() *sim.Property {
	if d.story.owns(d.run) { // A story keeps its end to itself.
		return d.run.gravest()
	}
	return d.run.fall
}

// setStage adds the stage and its panels to a view that has its cards.
func (d *Desk) setStage(v *View, marked []int) {
	r := d.run
	l, ballots := r.ballots()
	from, to := d.played()
	v.Stage, v.Grids = r.stage(v.Cards, ballots), r.grids(l, ballots)
	v.Algorithm = r.algorithm(d.story != nil)
	if r.showsDetectors() {
		v.Grids = append(v.Grids, r.detectorGrid())
	}
	v.Record, v.Values, v.Left = r.recorded(from, to, marked), r.values(), max(0, to-r.At())
}

// hunted says whether the page offers a search from the run.
func (r *Run) hunted() bool { return r.kind.hunted(r.setting.Variant) }
