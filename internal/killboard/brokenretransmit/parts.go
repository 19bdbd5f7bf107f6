package brokenretransmit

import (
	"paxon/conformance"
	"paxon/retransmit/retransmittest"
)

// Part is broken links. The suite must find one of their properties violated, under
// conformance.CrashRecovery.
type Part struct {
	conformance.Flaw
	Factory retransmittest.Factory
}

// Parts is the gallery.
func Parts() []Part {
	part := func(name, broken, source string, f retransmittest.Factory, property string) Part {
		return Part{conformance.Flaw{
			Name: name, Broken: broken, Source: source, Properties: []string{property},
		}, f}
	}
	return []Part{
		part("never-retransmits", "each message is sent once", "", givesUp(1), retransmittest.Delivery),
		part("gives-up", "each message is sent at most twenty times", "",
			givesUp(20), retransmittest.Delivery),
		part("acknowledges-anything", "a message is acknowledged although the receiver has rejected it", "",
			over(acknowledgesAnything), retransmittest.Delivery),
		part("same-incarnation",
			"every incarnation runs as the first, and uses the same message numbers again", "trap 11",
			sameIncarnation, retransmittest.Delivery),
		part("never-acknowledges", "messages that have arrived are kept, and sent again for ever", "trap 7",
			neverAcknowledges, retransmittest.Bounded),
		part("invents", "it receives a message that no process has sent",
			"", over(invents), retransmittest.NoCreation),
		part("misattributes", "all messages seem to come from the process itself", "",
			over(misattributes), retransmittest.NoCreation),
		part("repeats", "it receives duplicates", "",
			over(repeats), retransmittest.Duplication),
		part("ignores-cancel", "a cancelled message is still sent", "trap 7",
			over(ignoresCancel), retransmittest.Cancel),
		part("hides-restarts", "it does not report that another process has restarted", "",
			over(hidesRestarts), retransmittest.Restarted),
		part("hasty", "a message that a process sends to itself arrives before the call has returned", "",
			over(Hasty), retransmittest.Asynchronous),
		part("greets", "the constructor sends packets", "", Greets, retransmittest.Silent),
		part("only-stubborn", "plain sends are dropped", "",
			over(OnlyStubborn), retransmittest.NonTriviality),
	}
}
