package metrics

import (
	"fmt"

	"paxon/internal/lasting"
)

// Warnings returns the conditions that last, and that may end in an outage or a loss. None of them makes the
// process unready. The keys are the kinds that docs/monitoring.md lists, and the values are for people.
// A value may quote the state of a machine, or the path of a secret's file.
func (s Status) Warnings() map[string]string {
	if s.board == nil {
		return nil
	}
	return s.board.All()
}

// reviewFiles looks at all files of TLS and of secrets, and warns of those that are refused.
func (m *Monitor) reviewFiles() (map[string]filesState, error) {
	states := m.certificates.states()
	for key, s := range states {
		text := ""
		if s.Refused != nil {
			text = fmt.Sprintf("it cannot use the files under %s, and would not start with them: %v: "+
				"correct the files", key, s.Refused)
		}
		m.warnings.SetFor(lasting.Files, key, text)
	}
	return states, nil
}

// collectWarnings needs no event loop, so a slow scrape does not interrupt an alert.
func collectWarnings(out emitter, warnings map[string]string) {
	for _, kind := range lasting.Kinds() {
		out.flag("paxon_warning", "1 while the status has a warning of this kind.",
			warnings[string(kind)] != "", "kind", string(kind))
	}
	out.flag("paxon_image_failing", "1 while a snapshot is needed, and the last one has failed.",
		warnings[string(lasting.Snapshot)] != "")
}
