package torture

import (
	"fmt"
	"slices"
	"time"

	"paxon/history"
	"paxon/register"
	"paxon/tob"
)

// Loss compares restored clusters with their survivors. It counts messages, or commands.
type Loss struct {
	Delivered int // By the survivors, as far as they have shown it.
	Owed      int // Those of them that TT13 demands.
	Lost      int // Those of them that the restored clusters lack.
	// Bound is the longest real time that a last second has taken. Stalls make it exceed a second.
	Bound time.Duration
}

// Add adds the loss of another round.
func (l *Loss) Add(m Loss) {
	l.Delivered += m.Delivered
	l.Owed += m.Owed
	l.Lost += m.Lost
	l.Bound = max(l.Bound, m.Bound)
}

// legacy is what is known of a cluster that has lost its majority.
type legacy struct {
	delivered []history.Entry   // By the survivor.
	aged      int               // So many of them were delivered over a second before the crash.
	voted     int               // So many were delivered before a durable vote, if that counts.
	order     []history.Entry   // The longest sequence that a process has shown.
	answers   []history.Entry   // The acknowledged writes of the ending. Some may follow that sequence.
	decided   register.Instance // The backup calls the instances below it decided.
}

// compare judges the sequence of a restored cluster (TT13, TT14).
func (l legacy) compare(restored []history.Entry) (Loss, error) {
	kept := commonPrefix(l.delivered, restored)
	loss := Loss{Delivered: len(l.delivered), Owed: max(l.aged, l.voted), Lost: len(l.delivered) - kept}
	if err := checkOnce(restored); err != nil {
		return loss, err
	}
	if err := l.checkDecided(restored); err != nil {
		return loss, err
	}
	if kept >= loss.Owed {
		return loss, nil
	}
	owed, when := l.aged, "over a second before the crash"
	if l.voted > l.aged {
		owed, when = l.voted, "before a durable vote"
	}
	return loss, fmt.Errorf("the restored cluster has %d of the %d messages that the survivor delivered %s, "+
		"and lacks %s: expected all (TT13 Salvaged)", kept, owed, when, entryAt(l.delivered, kept))
}

func checkOnce(restored []history.Entry) error {
	first := map[string]tob.Position{}
	for _, e := range restored {
		if at, twice := first[e.Value]; twice {
			return fmt.Errorf("the restored cluster has %q at %v and at %v: expected it once (TT14 Faithful)",
				e.Value, at, e.At)
		}
		first[e.Value] = e.At
	}
	return nil
}

// checkDecided compares the instances that the backup calls decided with all that the old cluster has shown.
func (l legacy) checkDecided(restored []history.Entry) error {
	claimed, known := l.claimed(restored), l.claimed(l.order)
	same := commonPrefix(claimed, known)
	// The survivor may know decisions that no process has shown. Its backup is then longer than the order.
	unseen := same == len(l.order)
	if same < len(known) || same < len(claimed) && !unseen {
		return fmt.Errorf("the decided part of the backup has %s, where the old cluster had %s: expected "+
			"the same (TT14 Faithful)", entryAt(claimed, same), entryAt(l.order, same))
	}
	for _, e := range l.claimed(l.answers) {
		if !slices.Contains(claimed, e) {
			return fmt.Errorf("the decided part of the backup lacks %q at %v: expected it as the old "+
				"cluster has acknowledged it (TT14 Faithful)", e.Value, e.At)
		}
	}
	return nil
}

// claimed returns the entries of the instances that the backup calls decided.
func (l legacy) claimed(entries []history.Entry) []history.Entry {
	later := func(e history.Entry) bool { return e.At.Instance >= l.decided }
	return slices.DeleteFunc(slices.Clone(entries), later)
}

// commonPrefix is the number of entries with which both sequences begin.
func commonPrefix(a, b []history.Entry) (n int) {
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}

func entryAt(entries []history.Entry, i int) string {
	if i >= len(entries) {
		return "no more"
	}
	return fmt.Sprintf("%q at %v", entries[i].Value, entries[i].At)
}
