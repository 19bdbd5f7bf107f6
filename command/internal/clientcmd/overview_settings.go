package clientcmd

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"paxon/internal/inquiry"
	"paxon/process"
)

// variance is a setting that differs between processes.
type variance struct {
	Key    string  `json:"key"`
	Values []group `json:"values"`
}

// group is the processes that have one value of something.
type group struct {
	Value     string       `json:"value"`
	Processes []process.ID `json:"processes"`
}

// groups sorts the processes by a value. It leaves out those that have told none.
func (v *overview) groups(valueOf func(inquiry.Profile) (value string, told bool)) (all []group) {
	for _, r := range v.Processes {
		value, told := valueOf(r.profile)
		if !told {
			continue
		}
		i := slices.IndexFunc(all, func(g group) bool { return g.Value == value })
		if i < 0 {
			i, all = len(all), append(all, group{Value: value})
		}
		all[i].Processes = append(all[i].Processes, r.Process)
	}
	return all
}

// findVariances compares the settings. A key that a build lacks is no difference.
func (v *overview) findVariances() {
	keys := map[string]string{}
	for _, r := range v.Processes {
		maps.Copy(keys, r.profile.Settings)
	}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		values := v.groups(func(p inquiry.Profile) (string, bool) {
			value, told := p.Settings[key]
			return value, told
		})
		if len(values) > 1 {
			v.Settings = append(v.Settings, variance{key, values})
		}
	}
}

// settingsText is a paragraph, or empty if all settings are the same.
func (v *overview) settingsText() string {
	if len(v.Settings) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("\nThese settings differ. Unless you are changing them, correct the files:\n")
	for _, s := range v.Settings {
		var values []string
		for _, g := range s.Values {
			values = append(values, cmp.Or(g.Value, "none")+" at "+list(g.Processes))
		}
		fmt.Fprintf(&b, "  %s: %s\n", s.Key, strings.Join(values, "; "))
	}
	return b.String()
}

// list names some processes.
func list(all []process.ID) string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(all), "[]"), " ", ", ")
}
