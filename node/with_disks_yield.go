package node

import (
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

// yieldUntilTruncated keeps a process that starts on a nearly full disk from leading before its first
// truncation. With shared disks it would lead at once, and store the instances that it has missed. The
// truncation needs the heartbeats of all others. One may be down, so the wait ends after Omega.MaxTimeout.
func (n *Node) yieldUntilTruncated(variant *seasons.Variant) {
	short := len(n.host.Storage.Short()) > 0 // No receiver runs yet.
	if !short || n.config.RetainBytes == 0 {
		return
	}
	n.log.WithField("atMost", n.options.Omega.MaxTimeout.String()).Warn(
		"the disk is nearly full: this process does not lead until it has heard all others")
	end := time.Now().Add(n.options.Omega.MaxTimeout)
	waits := func() bool { return !n.loop.retention.Reviewed && time.Now().Before(end) }
	build := variant.Omega
	variant.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		roster := hooks.Roster
		hooks.Roster = func() omega.Roster {
			own := roster()
			own.Leads = own.Leads && !waits()
			return own
		}
		return build(h, net, c, hooks)
	}
}
