package sim

import (
	"fmt"
	"reflect"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// types are the types that a codec would know.
type types map[reflect.Type]bool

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

// listed makes the variant's own parts panic if they send or store a type that they do not list. A real
// process could not encode it.
func listed(v seasons.Variant, h seasons.Host) seasons.Host {
	if len(v.Own) > 0 {
		h.Net = listedNet{h.Net, typesOf(append(v.Messages(), seasons.Added()...))}
		h.Store = listedStore{h.Store, typesOf(v.Records())}
	}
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
