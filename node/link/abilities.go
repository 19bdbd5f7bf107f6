package link

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"paxon/process"
	"paxon/wire"
)

// abilities are what a build knows, and its clock.
type abilities struct {
	Version  string   `json:"version,omitempty"`
	Go       string   `json:"go,omitempty"` // As runtime.Version has it.
	Features []string `json:"features,omitempty"`
	// Added is wire.Codec.Added.
	Added map[wire.Tag]string `json:"added,omitempty"`
	// Clock is the sender's time of day when it has written its card, and greeted is when that has come.
	Clock   int64 `json:"clock,omitempty"` // In Unix milliseconds.
	greeted time.Time
}

// Knows says whether p had a feature in its Config.Features at its last greeting with this process. Met says
// whether there was such a greeting since Listen. The process itself counts as met.
func (l *Links) Knows(p process.ID, feature string) (knows, met bool) {
	if p == l.config.Self {
		return slices.Contains(l.abilities.Features, feature), true
	}
	known := l.peer(p)
	if known == nil {
		return false, false
	}
	last := known.last.Load()
	return last != nil && slices.Contains(last.Features, feature), last != nil
}

// remember notes a greeting, unless one with a later incarnation has overtaken it.
func (p *peer) remember(who *acquaintance) {
	for {
		last := p.last.Load()
		if last != nil && last.Incarnation > who.Incarnation || p.last.CompareAndSwap(last, who) {
			return
		}
	}
}

// compare returns an error if a peer lacks a required feature, or if a tag means different things to the two.
func (l *Links) compare(p process.ID, other abilities) error {
	if l.config.Require != nil {
		for _, feature := range l.config.Require() {
			if !slices.Contains(other.Features, feature) {
				return fmt.Errorf("the build of %v lacks the feature %q, which %v requires: upgrade %v",
					p, feature, l.config.Self, p)
			}
		}
	}
	for _, tag := range slices.Sorted(maps.Keys(l.abilities.Added)) {
		if theirs, both := other.Added[tag]; both && theirs != l.abilities.Added[tag] {
			return fmt.Errorf("%v (%s) and %v (%s) have different messages with the tag %d: "+
				"run the same build everywhere",
				l.config.Self, quoted(l.abilities.Version), p, quoted(other.Version), tag)
		}
	}
	return nil
}

// Recheck ends the connections with the peers that lack a feature of Config.Require, or for whose directory
// Config.Recognize now returns ErrUnknown. Their next greeting is refused.
func (l *Links) Recheck() {
	for id, p := range *l.peers.Load() {
		if last := p.last.Load(); last == nil || l.stillAccepts(id, last) {
			continue
		}
		p.incoming.end()
		p.outgoing.mu.Lock()
		if p.outgoing.cancel != nil {
			p.outgoing.cancel()
		}
		p.outgoing.mu.Unlock()
	}
}

// stillAccepts reports whether a peer that was met may keep its connections.
func (l *Links) stillAccepts(p process.ID, who *acquaintance) bool {
	unknown := errors.Is(l.recognize(p, who.directory), ErrUnknown)
	return !unknown && l.compare(p, who.abilities) == nil
}

// lacking returns the tags of the added types that a peer does not know.
func (l *Links) lacking(other abilities) (tags []wire.Tag) {
	for tag := range l.abilities.Added {
		if _, both := other.Added[tag]; !both {
			tags = append(tags, tag)
		}
	}
	return tags
}
