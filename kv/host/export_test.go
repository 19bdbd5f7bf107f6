package host

import "time"

// Age makes a process believe that so much remains of all lifetimes that it has not set itself.
func (p *Process) Age(left time.Duration) {
	for l := range p.backups.expiry.Lifetimes() {
		l.Left = left
		p.backups.expiry.Learn(l)
	}
}
