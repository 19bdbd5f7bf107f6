package node

import (
	"paxon/internal/inquiry"
	"paxon/internal/report"
	"paxon/node/internal/digest"
	"paxon/seasons"
	"paxon/wire"
)

// messageCodec returns the codec for the messages of a variant. Those of seasons.Added have the same tags in
// every variant and build. So have the messages that only hosts exchange.
func messageCodec(kind wire.Kind, variant seasons.Variant) (*wire.Codec, error) {
	types := anys(variant.Messages())
	for i, m := range seasons.Added() {
		types = append(types, wire.Added{Tag: wire.FirstAdded + wire.Tag(i), Type: m})
	}
	types = append(types, report.Durable{}, offer{}, inquiry.Packet{})
	return wire.New(kind, append(types, digest.Report{}, digest.Configured{}, report.Receiving{})...)
}

// ownTypes describes the messages that not every variant has.
func ownTypes(c *wire.Codec) []string { return c.Types()[len(seasons.Messages()):] }
