package sim

import (
	"fmt"
	"reflect"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// types are the types that a codec would know. A field of type reflect.Type would make each importer of this
// package compile 130 wrappers of reflect, so the keys of such maps are of type any.
type types map[any]bool

func typesOf[T any](values []T) types {
	all := types{}
	for _, v := range values {
		all[reflect.TypeOf(v)] = true
	}
	return all
}

func (t types) demand(v any, list string) {
	if v != nil && !t[reflect.TypeOf(v)] {
		panic(fmt.Sprintf("sim: %T is in no OwnPart.%s: add it there, since the codec of a real process "+
			"knows no other types", v, list))
	}
}

// listing has the types that the codecs of a variant know.
type listing struct {
	messages    types // Nil if the variant has no parts of its own.
	ownMessages types // Those of these parts.
	records     types
}

func listingOf(v seasons.Variant) *listing {
	l := &listing{records: typesOf(v.Records())}
	if len(v.Own) > 0 {
		all, common := v.Messages(), len(seasons.Messages())
		l.ownMessages = typesOf(all[common:])
		l.messages = typesOf(append(all, seasons.Added()...))
	}
	return l
}

// enforce makes the parts panic if they send or store a type that is not listed. A real process could not
// encode it.
func (l *listing) enforce(h seasons.Host) seasons.Host {
	if l.messages != nil {
		h.Net = listedNet{h.Net, l.messages}
	}
	h.Store = listedStore{h.Store, l.records}
	return h
}

type listedNet struct {
	process.Net[retransmit.Packet]
	messages types
}

func (n listedNet) Send(to process.ID, p retransmit.Packet) {
	n.messages.demand(p.Body, "Messages")
	n.Net.Send(to, p)
}

type listedStore struct {
	process.Store
	records types
}

func (s listedStore) Put(space process.Space, key uint64, r process.Record, done func()) {
	s.records.demand(r, "Records")
	s.Store.Put(space, key, r, done)
}
