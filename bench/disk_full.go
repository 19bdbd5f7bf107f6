package bench

import (
	"slices"

	"paxon/bench/internal/fulldisk"
)

// explainFull replaces the error of a closed cluster if a disk was full. The error itself may not show that:
// the load can notice the end of a member before the member's own report arrives.
func (c *cluster) explainFull(err error) error {
	if err == nil {
		return nil
	}
	filled := false
	var hosts []string
	for _, r := range c.children {
		if !r.diskFull && !fulldisk.Shown(r.said.String()) {
			continue
		}
		filled = true
		if !r.machine.isHere() {
			hosts = appendNew(hosts, r.machine.Name)
		}
	}
	if filled {
		return &fulldisk.Error{Hosts: hosts, Err: err}
	}
	if slices.ContainsFunc(c.children, func(r *remote) bool { return !r.machine.isHere() }) {
		return err // Only its own words say which machine has failed.
	}
	return fulldisk.Explain(err)
}
