package traced

import (
	"slices"
	"strings"

	"paxon/process"
	"paxon/register"
)

//nolint:gochecknoglobals // It does not change once the packages are initialized.
var known = map[string][]process.Wording{}

// Know is seasons.Show.
func Know(looks []process.Wording) {
	for _, l := range looks {
		for name := range strings.FieldsSeq(l.Names) {
			at := len(known[name])
			if l.Has != "" || l.Liars {
				at = 0
			}
			known[name] = slices.Insert(known[name], at, l)
		}
	}
}

// Looks are those of the text's name, in their order of precedence. A text with a note has none.
// The caller must not change them.
func (t Text) Looks() []process.Wording {
	switch word, _, _ := strings.Cut(t.Name, " "); {
	case t.Noted:
		return nil
	case t.Inner != "":
		return known[word]
	}
	return known[t.Name]
}

// Instances lists the instances that a text is about: that of its first field, or else those that its
// wordings name.
func (t Text) Instances() (all []register.Instance) {
	if t.Instance != 0 {
		return []register.Instance{t.Instance}
	}
	for _, w := range known[t.Name] {
		mark, next := strings.CutSuffix(w.Instance, "+1")
		if mark == "" || !strings.Contains(t.Plain, w.Has) || !strings.Contains(t.Plain, mark) {
			continue
		}
		l := instanceAfter(t.Plain, mark)
		if next {
			l++
		}
		all = append(all, l)
	}
	return all
}
