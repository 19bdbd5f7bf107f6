package client

import "time"

// SetTimes replaces the times of a Group.
func (g *Group) SetTimes(quiet, patience time.Duration) { g.quiet, g.patience = quiet, patience }
