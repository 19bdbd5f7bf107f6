package node

import (
	"time"

	"paxon/node/link"
	"paxon/seasons"
	"paxon/tob"
)

// featureFullTable is the feature of builds that know the second rule for a full table of clients.
const featureFullTable = "full-table"

// pledgeInterval is the time between two attempts to store a pledge.
const pledgeInterval = 10 * time.Second

// pledge is the attachment that carries out tob.Parts.Pledge. After the pledge, an earlier build refuses the
// directory of this process, and this process refuses peers with an earlier build.
type pledge struct {
	inert
	node   *Node
	failed time.Time // Of the last attempt that has failed.
}

func (p *pledge) links(c *link.Config) {
	c.Features = append(c.Features, featureFullTable)
	others := c.Require
	c.Require = func() (features []string) {
		if others != nil {
			features = others()
		}
		if p.node.storage.Pledged() {
			features = append(features, featureFullTable)
		}
		return features
	}
}

func (p *pledge) host(_ *seasons.Host, v *seasons.Variant) error {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Pledge = p.give
		return broadcast(h, parts)
	}
	return nil
}

// give runs on the event loop, and waits there for the disk. That happens once in the life of a directory.
func (p *pledge) give() bool {
	n := p.node
	if n.storage.Pledged() {
		return true
	}
	if time.Since(p.failed) < pledgeInterval {
		return false
	}
	if err := n.storage.Pledge(); err != nil {
		p.failed = time.Now()
		n.log.WithError(err).Warn("the table of clients is nearly full, and the directory cannot take " +
			"a new format: new clients may expire until the disk is mended")
		return false
	}
	n.links.Recheck()
	n.log.Info("the table of clients is nearly full, and all processes know the rule that admits many new " +
		"clients at a time: from now on, builds without that rule cannot run in this cluster")
	return true
}
