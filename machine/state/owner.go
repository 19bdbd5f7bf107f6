package state

import (
	"io"
	"slices"
	"strings"
)

// A mark or an image names the replica that has written it, so that no other cluster takes it for its own.
// That owner is the result of a first session that was never used. Every build takes such a session for an
// evicted one, so builds without owners read the head too.

// ownedBy returns the head with an owner, unless that is empty.
func (h Head) ownedBy(owner string) Head {
	if owner != "" {
		h.Sessions = slices.Insert(h.Sessions, 0, Session{Result: []byte(owner)})
	}
	return h
}

// owner is empty if the head names none.
func (h Head) owner() string {
	if len(h.Sessions) == 0 || h.Sessions[0].Used > 0 {
		return ""
	}
	return string(h.Sessions[0].Result)
}

// OwnerOf reads the Config.Owner of the replica that has written an image, perhaps with a Config.Build after
// it. It is empty if the image names none.
func OwnerOf(f Files, b Base) (owner string, err error) {
	err = readImage(f, b, func(h Head, _ io.Reader) error {
		owner = h.owner()
		return nil
	})
	return owner, err
}

// buildSuffix follows the owner in an image. Every build ignores the text after an owner.
func (a *Applier) buildSuffix() string {
	if a.config.Build == "" {
		return ""
	}
	return " build=" + a.config.Build
}

// proof says whether this build has written the last image that was restored, and under which version.
type proof struct {
	own     bool
	version uint32
}

func (a *Applier) noteWriter(h Head) {
	a.proof = proof{a.config.Build != "" && strings.HasSuffix(h.owner(), a.buildSuffix()), h.Agreed.Version}
}
