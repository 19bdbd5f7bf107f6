package wire

import (
	"math"

	"paxon/omega"
	"paxon/process"
)

// Heartbeats are encoded by hand because of their last field, Extras. It takes no byte if it is nil, and is
// not part of the fingerprint. So a process without Extras and one of a build whose heartbeats lack the field
// understand each other. In a heartbeat within another message, Extras is a field like the others.
const heartbeatFields = 5

// extrasOf is the name of that field in the layout of a heartbeat.
const extrasOf = "Extras"

func (s *sink) heartbeat(h omega.Heartbeat) {
	fields := heartbeatFields
	if h.Extras != nil {
		fields++
	}
	s.array(fields)
	putList(s, h.Epochs, func(i process.Incarnation) { s.uint(uint64(i)) })
	putList(s, h.Hears, func(p process.ID) { s.uint(uint64(p)) })
	s.bool(h.Fit)
	s.uint(uint64(h.Trusts))
	s.array(3)
	s.uint(h.Progress.Next)
	s.uint(h.Progress.Highest)
	s.uint(h.Progress.Stable)
	if h.Extras != nil {
		putList(s, h.Extras, func(e omega.Extra) {
			s.array(2)
			s.text(e.Of)
			s.buf = appendBytes(s.buf, e.Bytes)
		})
	}
}

func putList[T any](s *sink, all []T, put func(v T)) {
	if all == nil {
		s.buf = append(s.buf, formNil)
		return
	}
	s.array(len(all))
	for _, v := range all {
		put(v)
	}
}

func (s *source) heartbeat() omega.Heartbeat {
	fields, rest, bad := readArrayHeader(s.rest)
	s.take(rest, bad)
	s.bad = s.bad || fields != heartbeatFields && fields != heartbeatFields+1
	h := omega.Heartbeat{
		Epochs: getList(s, func() process.Incarnation { return process.Incarnation(s.uint()) }),
		Hears:  getList(s, s.process), Fit: s.bool(), Trusts: s.process(), Progress: s.progress(),
	}
	if fields > heartbeatFields {
		h.Extras = getList(s, func() omega.Extra {
			s.array(2)
			return omega.Extra{Of: s.text(), Bytes: s.bytes()}
		})
		s.bad = s.bad || h.Extras == nil
	}
	return h
}

func (s *source) process() process.ID {
	p := s.uint()
	s.bad = s.bad || p > math.MaxUint32
	return process.ID(p)
}

func (s *source) progress() omega.Progress {
	s.array(3)
	return omega.Progress{Next: s.uint(), Highest: s.uint(), Stable: s.uint()}
}

// firstRoom is the most elements that a list has room for before they are read. The length that a list
// announces may be wrong.
const firstRoom = 16

func getList[T any](s *source, get func() T) []T {
	if len(s.rest) > 0 && s.rest[0] == formNil {
		s.rest = s.rest[1:]
		return nil
	}
	n, rest, bad := readArrayHeader(s.rest)
	s.take(rest, bad)
	all := make([]T, 0, min(n, firstRoom))
	for range n {
		if s.bad {
			return nil
		}
		all = append(all, get())
	}
	return all
}
