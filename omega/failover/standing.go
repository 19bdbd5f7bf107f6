package failover

import (
	"encoding/binary"
	"math"

	"paxon/omega"
	"paxon/process"
)

// Extra is the name of the omega.Extra that has a Standing.
const Extra = "failover"

// The limits of the records keep a Standing below omega.MaxExtra.
const mostRecords, mostNumber = 56, math.MaxUint32

// Standing is what a process tells one peer with a heartbeat.
type Standing struct {
	// Early says that the heartbeat is one between two intervals.
	Early bool
	// Resigned says that the sender is about to stop.
	Resigned bool
	// Doubts is the leader that the sender doubts, 0 if none. Rallies asks the receiver to doubt it too.
	// Silent says that a quorum has answered the sender, and that leader has not.
	Doubts          process.ID
	Rallies, Silent bool
	// Congested says that packets between the sender and the leader arrive slowly. That suspends the doubt.
	// Receives adds that bytes of that leader have reached the sender in this interval. They prolong its
	// time-out at a minority, because TCP can starve one connection of a full uplink for seconds.
	Congested, Receives bool
	// Probe asks for an answer at once, if it is higher than the last one. Answer is the last Probe of the
	// receiver.
	Probe, Answer uint64
	// Left is the process that the sender has trusted before.
	Left Departure
	// Records are the depositions that the sender knows of.
	Records []Record
}

// Departure is a former leader, and why it is not trusted any more.
type Departure struct {
	Process process.ID
	Cause   omega.Cause
}

// Bytes encodes the standing as unsigned varints. A later build may append more.
func (s Standing) Bytes() []byte {
	b := make([]byte, 0, 16)
	put := func(numbers ...uint64) {
		for _, n := range numbers {
			b = binary.AppendUvarint(b, n)
		}
	}
	put(bits(s.Early, s.Resigned, s.Rallies, s.Silent, s.Congested, s.Receives), uint64(s.Doubts),
		s.Probe, s.Answer, uint64(s.Left.Process), uint64(s.Left.Cause), uint64(len(s.Records)))
	for _, r := range s.Records {
		put(uint64(r.Process), r.Times, r.Demerits, bits(r.Pardoned))
	}
	return b
}

func bits(flags ...bool) (n uint64) {
	for i, set := range flags {
		if set {
			n |= 1 << i
		}
	}
	return n
}

// ParseStanding decodes a standing. For other bytes, or none, it returns the zero Standing and false.
func ParseStanding(b []byte) (s Standing, ok bool) {
	ok = true
	get := func(most uint64) uint64 {
		n, length := binary.Uvarint(b)
		if length <= 0 || n > most {
			ok = false
			return 0
		}
		b = b[length:]
		return n
	}
	id := func() process.ID { return process.ID(get(math.MaxUint32)) }
	flags := get(math.MaxUint64)
	s.Early, s.Resigned, s.Rallies, s.Silent = flags&1 != 0, flags&2 != 0, flags&4 != 0, flags&8 != 0
	s.Congested, s.Receives = flags&16 != 0, flags&32 != 0
	s.Doubts, s.Probe, s.Answer = id(), get(math.MaxUint64), get(math.MaxUint64)
	s.Left = Departure{id(), omega.Cause(get(math.MaxUint8))}
	for range get(mostRecords) {
		s.Records = append(s.Records, Record{id(), get(mostNumber), get(mostNumber), get(1) == 1})
	}
	if !ok {
		return Standing{}, false
	}
	return s, true
}
