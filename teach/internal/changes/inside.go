package changes

import (
	"reflect"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/register"
)

// The stage shows the real marks and the real cache, so that it cannot differ from the code. Both are private
// to package caspaxos, and are read by reflection. The tests of the stage fail if a field gets another name.

// markIn is the turn in the mark of a process in a state, 0 if there is none.
func markIn(v register.Value, p process.ID) process.Incarnation {
	s, _ := caspaxos.Decode(v) // Only proposers write the register, so it holds a state.
	marks := reflect.ValueOf(s).FieldByName("marks")
	for n := range marks.Len() {
		mark := marks.Index(n)
		if mark.FieldByName("by").Uint() == uint64(p) {
			return process.Incarnation(mark.FieldByName("turn").Uint())
		}
	}
	return 0
}

// cached is the state on which the next change would build without a prepare. It is ∅ if there is none.
func (a *actor) cached() caspaxos.State {
	cache := a.cache()
	if !cache.IsValid() {
		return caspaxos.State{}
	}
	sameEpoch := cache.FieldByName("epoch").Uint() == a.Configuration().Epoch
	sameAge := cache.FieldByName("age").Uint() == a.standing.Age
	if !cache.FieldByName("valid").Bool() || !sameEpoch || !sameAge {
		return caspaxos.State{}
	}
	state := cache.FieldByName("state")
	return caspaxos.State{
		Version: state.FieldByName("Version").Uint(),
		Exists:  state.FieldByName("Exists").Bool(),
		Value:   state.FieldByName("Value").Bytes(),
	}
}

// cache is the proposer's cache of the key, or the zero value.
func (a *actor) cache() reflect.Value {
	cells := reflect.ValueOf(a.core).Elem().FieldByName("arrays")
	for n := range cells.Len() {
		cell := cells.Index(n).Elem()
		active := cell.FieldByName("active").Elem()
		if cell.FieldByName("key").String() != key || !active.IsValid() {
			continue
		}
		if known := active.FieldByName("known"); !known.IsNil() {
			return known.Elem()
		}
	}
	return reflect.Value{}
}
