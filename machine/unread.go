package machine

import "paxon/internal/lasting"

// toleratedUnread is how many bytes of a snapshot Restore may leave without a warning. A decoder may stop
// before a trailer or padding, as that of JSON does within gzip.
const toleratedUnread = 16 << 10

// logUnread warns if the last Restore has ended early. That is no error, because a machine may skip a section
// on purpose. The caller has the applier to itself.
func (h *host) logUnread() {
	unread := h.applier.state.TakeUnread()
	if unread <= toleratedUnread {
		h.warnings().Set(lasting.Restore, "")
		return
	}
	const warning = "Restore has left much of the snapshot unread, so the state may be incomplete: " +
		"check that it returns each error, such as that of Scanner.Err"
	h.node.Log().WithField("unreadBytes", unread).Warn(warning)
	h.warnings().Set(lasting.Restore, warning)
}
