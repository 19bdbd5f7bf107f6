package brokenmachine

import (
	"slices"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/process"
	"paxon/seasons"
)

// believesOne makes the VOUCH of the first peer count for all, at a replica that is behind its images.
func believesOne(v seasons.Variant) seasons.Variant {
	return rig.Rewire(v, func(h seasons.Host, net rig.PartNet, part rig.NewPart) rig.PartReceiver {
		self := net.Self()
		peers := slices.DeleteFunc(slices.Clone(net.All()), func(p process.ID) bool { return p == self })
		return credulous{part(h, net), rig.Of(h), peers}
	})
}

type credulous struct {
	rig.PartReceiver
	replica *rig.Replica
	peers   []process.ID
}

func (c credulous) Receive(from process.ID, m replica.Message) bool {
	v, _ := m.(replica.Vouch)
	if len(v.Images) == 0 || v.Images[0].Image.Next <= c.replica.Part().TOB().Next() {
		return c.PartReceiver.Receive(from, m)
	}
	if from == c.peers[0] {
		for _, p := range c.peers {
			c.PartReceiver.Receive(p, m)
		}
	}
	return true
}
