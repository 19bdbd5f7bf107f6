package link

import (
	"errors"
	"fmt"
	"strings"

	"paxon/internal/text"
	"paxon/process"
)

// ErrRemoved is for Config.Recognize, Admit and Judge: their error is ErrRemoved if the peer has been removed
// from the cluster. The peer's Config.Removed is then called.
var ErrRemoved = errors.New("link: removed from the cluster")

// removedPrefix begins a reason that is ErrRemoved. An answer has no field for it: its layout is released.
const removedPrefix = "[removed] "

// quorumPrefix follows it, or begins the reason, if the sender's Config.Quorate holds. Earlier builds take it
// for text.
const quorumPrefix = "[quorum] "

// attest adds to an ErrUnknown or ErrRemoved whether this process has a quorum.
func (l *Links) attest(err error) error {
	if accuses(err) && l.config.Quorate != nil && l.config.Quorate() {
		return fmt.Errorf("%s%w", quorumPrefix, err)
	}
	return err
}

// accuses reports whether a reason may stop the process that is refused.
func accuses(err error) bool { return errors.Is(err, ErrRemoved) || errors.Is(err, ErrUnknown) }

// told returns the reason that a peer is told for an error.
func told(err error) string {
	if errors.Is(err, ErrRemoved) {
		return removedPrefix + err.Error()
	}
	return err.Error()
}

// refusedBy is called when a peer has told a reason. It calls Config.Removed or Disowned if that is due.
func (l *Links) refusedBy(err *RefusedError) error {
	err.Reason, err.Removed = strings.CutPrefix(text.OneLine(err.Reason), removedPrefix)
	err.Reason, err.Quorate = strings.CutPrefix(err.Reason, quorumPrefix)
	if err.Removed || err.Unknown {
		l.refused.Add(1)
		l.refusal.Store(new(fmt.Sprintf("%v does not accept the directory of %v: one of the two may be left "+
			"over from another cluster of this name", err.Peer, l.config.Self)))
	}
	switch {
	case err.Removed && l.config.Removed != nil:
		l.config.Removed(err)
	case err.Unknown && l.config.Disowned != nil:
		l.config.Disowned(err)
	}
	return err
}

// admit returns why a dialer that has introduced itself is no peer, or nil if it is one by now.
func (l *Links) admit(p process.ID, c card) error {
	if l.peer(p) == nil && !c.Bare { // So Admit is set: judge refuses the hello otherwise.
		if err := l.config.Admit(p, c.Introduction); err != nil {
			return err
		}
	}
	if l.peer(p) == nil {
		return errors.New(l.noPeer(p))
	}
	return nil
}

func (l *Links) noPeer(p process.ID) string {
	return fmt.Sprintf("%v is not among the peers of %v: check its number and the addresses; never change "+
		"members by editing peers", p, l.config.Self)
}
