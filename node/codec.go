package node

import (
	"paxon/seasons"
	"paxon/wire"
)

// messageCodec returns the codec for the messages of a variant.
func messageCodec(kind wire.Kind, variant seasons.Variant) (*wire.Codec, error) {
	return wire.New(kind, anys(variant.Messages())...)
}

// ownTypes describes the messages that not every variant has.
func ownTypes(c *wire.Codec) []string { return c.Types()[len(seasons.Messages()):] }
