package machine_test

import (
	"fmt"
	"io"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine"
	"paxon/machine/machinetest"
)

type Reserved struct{ Stock, reserved int }

func reserve(v *Reserved) string {
	v.reserved++
	return "reserved"
}

const namesReserved = "machine_test.Reserved.reserved, which is unexported: export it; or tag it"

func TestAnUnexportedFieldFailsTheImage(t *testing.T) {
	inFormat1(t)
	type dated struct {
		time.Time
		owner string
	}
	type wrapper struct {
		message
		note string
	}
	for _, image := range []machine.Image{
		imageOf(Reserved{}), imageOf([]*Reserved(nil)), imageOf(map[Reserved]int{}),
		imageOf(struct{ Reserved }{}),
	} {
		assert.ErrorContains(t, image(io.Discard), namesReserved)
	}
	assert.ErrorContains(t, imageOf(dated{time.Unix(5, 0), "ada"})(io.Discard), "dated.owner")
	assert.ErrorContains(t, imageOf(wrapper{note: "a"})(io.Discard), "wrapper.note")
}

// No result shows the field, and no test takes a snapshot.
func TestAnUnexportedFieldFailsTheFirstTest(t *testing.T) {
	d := newDirectory(t)
	d.refuses(newSingle(reserve), namesReserved)
	d.refuses(newSingle(func(*account) string { return "" }), "export its fields")
	d.answers(newCounter(), "a", "1")
	empty := func() machine.Machine { return newSingle(reserve) }
	require.ErrorContains(t, machinetest.CheckMachine(empty, [][]byte{nil}), namesReserved)
}

// byHand has unexported fields, and writes them itself.
type byHand struct {
	single[Reserved]
	snapshot func() (machine.Image, error)
}

func (m byHand) Snapshot() (machine.Image, error) { return m.snapshot() }

func TestTheFirstStartSparesOtherEncodings(t *testing.T) {
	var writeErrs []error
	for _, snapshot := range []func() (machine.Image, error){
		func() (machine.Image, error) { panic("not implemented") },
		func() (machine.Image, error) { return nil, io.ErrNoProgress },
		func() (machine.Image, error) {
			return func(w io.Writer) error {
				_, err := fmt.Fprint(w, 0)
				writeErrs = append(writeErrs, err)
				return err
			}, nil
		},
	} {
		newDirectory(t).answers(byHand{newSingle(reserve), snapshot}, "a", "reserved")
	}
	require.Error(t, writeErrs[0], "the machine must not take the snapshot of Open for a stored one")
}

// Commit 6e84e804 has written this image of Reserved{5, 1}.
func TestEachAdviceOpensAReleasedImageWithAnUnexportedField(t *testing.T) {
	type exported struct{ Stock, Reserved int }
	type tagged struct {
		Stock    int
		reserved int `msgpack:"-"`
	}
	type foreign struct {
		Reserved `msgpack:",exported"`
	}
	d := newDirectory(t)
	d.store(writing{newCounter(), "\x00\x01\x01\xa1k\x81\xa5Stock\x05"}, "a")
	d.refuses(newSingle(reserve), namesReserved)
	d.answers(newSingle(func(v *exported) string { return fmt.Sprint(*v) }), "get", "{5 0}")
	d.answers(newSingle(func(v *tagged) string { return fmt.Sprint(v.Stock, v.reserved) }), "get", "5 0")
	d.answers(newSingle(func(v *foreign) string { return fmt.Sprint(*v) }), "get", "{{5 0}}")
}

// message has the form that protoc gives.
type message struct {
	Name      string
	sizeCache int32
}

func (*message) ProtoMessage() {}

// scaled has functions that are registered with the library.
type scaled struct{ Digits, places int }

func TestUnexportedFieldsWithoutALossAreSpared(t *testing.T) {
	type locks struct{ mu sync.RWMutex } //nolint:unused // Only its type matters.
	type busy struct {
		locks //nolint:unused // Only its type matters.
		Stock int
		Zone  *time.Location
		Price pair
	}
	msgpack.Register(scaled{}, func(e *msgpack.Encoder, v reflect.Value) error {
		s := v.Interface().(scaled)
		return e.Encode(struct{ Digits, Places int }{s.Digits, s.places})
	}, func(d *msgpack.Decoder, v reflect.Value) error {
		var s struct{ Digits, Places int }
		err := d.Decode(&s)
		v.Set(reflect.ValueOf(scaled{s.Digits, s.Places}))
		return err
	})
	comesBack(t, scaled{150, 2})
	assert.Equal(t, &message{Name: "a"}, valueOf[*message](t, imageOf(&message{"a", 3})))
	_, err := readAs[*busy](t, Stocked{5})
	assert.NoError(t, err)
	comesBack(t, struct{ Zone *time.Location }{})
}
