package sim

import "paxon/internal/tooling/scope"

// checks records that the checks of some properties run. Each check calls it beside its condition.
func (p *Properties) checks(properties ...string) { p.checked.Value.Add(properties...) }

// Checked lists the properties whose checks have run.
func (p *Properties) Checked() []string { return p.checked.Value }

// Checked lists the properties whose checks have run, as Result.Checked does.
func (m *Monitor) Checked() string { return scope.IDs(m.seen.Checked()...) }

// Checks records that a check of the layer runs, for Result.Checked.
func (l *Layered) Checks(property string) { l.runner.monitor.seen.checks(property) }
