package omega_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
)

// teller tells what the test has put into it, and keeps what it hears.
type teller struct {
	told  []byte
	heard map[process.ID][]byte
}

func (t *teller) Tell() []byte                      { return t.told }
func (t *teller) Hear(from process.ID, told []byte) { t.heard[from] = told }

// pair is p1 and p2 with the given hooks. Beat makes them exchange heartbeats, and returns that of p1.
func pair(one, two omega.Hooks) (beat func() omega.Heartbeat) {
	var ends []*omega.Detector
	var nets []*fake.Net[omega.Heartbeat]
	clock := &fake.Clock{}
	for i, hooks := range []omega.Hooks{one, two} {
		nets = append(nets, fake.NewNet[omega.Heartbeat](process.ID(i+1), 2))
		ends = append(ends, omega.New(nets[i], clock, 1, config(), hooks))
		ends[i].Start()
		nets[i].Take()
	}
	return func() omega.Heartbeat {
		clock.Advance(10 * ms)
		first, second := nets[0].Take()[0].Message, nets[1].Take()[0].Message
		ends[0].Receive(2, second)
		ends[1].Receive(1, first)
		return first
	}
}

func TestTellersTellTheirLike(t *testing.T) {
	disks, rooms := [2]*teller{}, [2]*teller{}
	for i := range disks {
		disks[i], rooms[i] = &teller{heard: map[process.ID][]byte{}}, &teller{heard: map[process.ID][]byte{}}
	}
	hooks := omega.Hooks{}.WithTeller("disk", disks[0])
	beat := pair(hooks.WithTeller("room", rooms[0]),
		omega.Hooks{}.WithTeller("room", rooms[1]).WithTeller("disk", disks[1]))
	rooms[0].told, rooms[1].told = []byte{1, 0}, []byte{2}
	beat()
	require.Equal(t, map[process.ID][]byte{1: {1, 0}}, rooms[1].heard)
	require.Equal(t, map[process.ID][]byte{2: {2}}, rooms[0].heard)
	require.Equal(t, map[process.ID][]byte{1: nil}, disks[1].heard)

	disks[0].told = []byte{7}
	require.Equal(t, `HEARTBEAT([1 1],hears=[p1 p2],fit=false,next=0,disk="\a",room="\x01\x00")`,
		beat().String())
	require.Equal(t, []byte{7}, disks[1].heard[1])
	disks[0].told = nil
	beat()
	require.Nil(t, disks[1].heard[1])
	require.Empty(t, pair(hooks, omega.Hooks{})().Extras, "the hooks before it have changed")
}

func TestTellersAreBounded(t *testing.T) {
	disk := &teller{told: make([]byte, omega.MaxExtra), heard: map[process.ID][]byte{}}
	hooks := omega.Hooks{}.WithTeller("disk", disk)
	require.Len(t, pair(hooks, omega.Hooks{})().Extra("disk"), 1024)
	disk.told = append(disk.told, 0)
	require.PanicsWithValue(t, `omega: "disk" tells 1025 bytes with a heartbeat: expected at most 1024; `+
		"more go in messages of the part's own (seasons.OwnPart)", func() { pair(hooks, omega.Hooks{}) })
	require.PanicsWithValue(t, `omega: two parts tell something with heartbeats as "disk": `+
		"expected a name for each", func() { hooks.WithTeller("disk", disk) })
}

// Of the processes that recovered least often, the one of least cost is trusted, and of these the first.
func TestCost(t *testing.T) {
	costs := map[process.ID]uint64{1: 3, 2: 2, 3: 2}
	net, clock := fake.NewNet[omega.Heartbeat](1, 3), &fake.Clock{}
	d := omega.New(net, clock, 1, config(), omega.Hooks{
		Cost: func(p process.ID) uint64 { return costs[p] },
	})
	d.Start()
	trusts := func(want process.ID) {
		t.Helper()
		clock.Advance(10 * ms)
		for _, p := range []process.ID{2, 3} {
			d.Receive(p, beat())
		}
		p, _ := d.Trusted()
		require.Equal(t, want, p)
	}
	trusts(2)
	costs[3] = 1
	trusts(3)
	costs[1] = 0
	trusts(1)
	again := beat()
	again.Epochs = []process.Incarnation{1, 1, 2}
	d.Receive(3, again)
	costs[1], costs[2], costs[3] = 2, 1, 0
	trusts(2)
}
