package catalog_test

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/compositions"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/internal/traffictest"
	"paxon/wire"
)

// A name gives an error, or a variant whose own name gives it again.
func FuzzByName(f *testing.F) {
	for _, name := range compositions.Forms() {
		f.Add("spring+" + name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		v, err := catalog.ByName(name)
		if err != nil {
			return
		}
		again, err := catalog.ByName(v.Name)
		require.NoError(t, err)
		require.Equal(t, v.Name, again.Name)
		require.Equal(t, v.Check(4), again.Check(4))
	})
}

// FuzzFamilyMessages decodes any bytes as a message of the family. Each process of a cluster then takes it,
// and ends its turn without a panic.
func FuzzFamilyMessages(f *testing.F) {
	names := []string{"fast=uncoordinated+roles=pal.a.al.c", "generalized=unique+multi+roles=pal.a.al.c"}
	var codecs []*wire.Codec
	for i, name := range names {
		v, err := catalog.ByName(name)
		require.NoError(f, err)
		var own []any
		for _, m := range v.Messages()[len(seasons.Messages()):] {
			own = append(own, m)
		}
		codec, err := wire.New(wire.Vmihailenco, own...)
		require.NoError(f, err)
		codecs = append(codecs, codec)
		for _, m := range own {
			filled := reflect.New(reflect.TypeOf(m)).Elem()
			fill(filled)
			b, err := codec.AppendPacket(nil, retransmit.Packet{From: 1, Body: filled.Interface()})
			require.NoError(f, err)
			f.Add(uint8(i), b)
		}
	}
	f.Fuzz(func(t *testing.T, which uint8, b []byte) {
		i := int(which) % len(names)
		packet, _, err := codecs[i].DecodePacket(b, 0)
		if err != nil {
			return
		}
		c := traffictest.Start(t, names[i], 4, seasons.DefaultOptions())
		for _, to := range c.All() {
			from := slices.DeleteFunc([]process.ID{1, 2}, func(p process.ID) bool { return p == to })[0]
			c.Call(to, func() {
				c.Process(to).Receive(from, retransmit.Packet{From: 1, To: 1, Body: packet.Body})
			})
		}
	})
}

// fill sets each number in a value to 1, and gives each list and string some content.
func fill(v reflect.Value) {
	switch {
	case v.CanUint():
		v.SetUint(1)
	case v.Kind() == reflect.String:
		v.SetString(string(slices.Repeat([]byte{1}, 48)))
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0))
	case v.Kind() == reflect.Struct:
		for _, field := range v.Fields() {
			fill(field)
		}
	}
}
