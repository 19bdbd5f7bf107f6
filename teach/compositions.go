package teach

import (
	"strings"

	"paxon/sim/flawed"
)

// Composition is an entry in the page's list of compositions.
type Composition struct {
	Name  string `json:"name"`
	Group string `json:"group"`
	Text  string `json:"text,omitempty"` // What it assumes, or what is broken.
}

// compositions lists those of Names, each with its group.
func (l Library) compositions() (all []Composition) {
	for _, u := range l.Subjects {
		all = append(all, Composition{Name: u.Variant.Name, Group: "Your parts"})
	}
	for _, e := range l.Catalog.All() {
		c := Composition{Name: e.Name}
		c.Group, _ = protocol(lineageByName(e.Name))
		if c.Text = c.Group + "."; len(e.Assumes) > 0 {
			c.Text += " It assumes " + strings.Join(e.Assumes, "; ") + "."
		}
		all = append(all, c)
	}
	for _, broken := range flawed.All() {
		if broken.Config().Edits == 0 {
			title, _ := protocol(soundLineage(broken))
			text := "Broken on purpose: " + broken.Broken + "."
			all = append(all, Composition{broken.Variant.Name, "Broken: " + title, text})
		}
	}
	return all
}
