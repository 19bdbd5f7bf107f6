package typed

import (
	"fmt"
	"reflect"
	"time"
)

// The zone of a time is one of these. Except for UTC, a name and the offset in seconds follow.
const (
	inUTC      = iota
	inLocal    // It comes back local if the process gives it the same offset, and otherwise with that offset.
	inLocalKey // It is a part of the key of a map, and stays local so that lookups find it.
	inFixed
	inNamed // Its rules are those of time.LoadLocation.
)

// firstSecond is the zero time as a Unix time.
const firstSecond = -62135596800

func timeIn(v reflect.Value) *time.Time { return (*time.Time)(addressOf(v)) }

// zone is a time.Location in a snapshot.
type zone struct {
	sort   uint64
	name   string
	offset int
}

func zoneOf(t time.Time) zone {
	abbreviation, offset := t.Zone()
	if t.Location() == time.Local {
		return zone{inLocal, "", offset}
	}
	name := t.Location().String()
	if start, end := t.ZoneBounds(); start.IsZero() && end.IsZero() && name == abbreviation {
		return zone{inFixed, name, offset}
	}
	return zone{inNamed, name, 0}
}

// locations gives all times of one zone the same location, so that == holds between them.
type locations map[zone]*time.Location

func (made locations) of(z zone) *time.Location {
	at := made[z]
	if at != nil {
		return at
	}
	at = time.FixedZone(z.name, z.offset)
	if z.sort == inNamed {
		var err error
		if at, err = time.LoadLocation(z.name); err != nil {
			check(fmt.Errorf("machine: a time in the snapshot has the zone %q, which this process cannot "+
				"load (%w): import time/tzdata, or keep times in UTC or a time.FixedZone", z.name, err))
		}
	}
	made[z] = at
	return at
}

func (e *encoder) time(s *shape, t time.Time) {
	e.int(t.Unix() - firstSecond)
	e.uint(uint64(t.Nanosecond()))
	if t.Location() == time.UTC {
		e.uint(inUTC)
		return
	}
	z := zoneOf(t)
	at := e.locations.of(z) // No process could restore a zone that this one cannot.
	if e.inKey && z.sort == inLocal {
		z = zone{sort: inLocalKey}
	} else if e.inKey && at != t.Location() { // Go has one location for each unnamed offset of whole hours.
		e.refuse(s, fmt.Sprintf("the time %v is the key of a map, where no lookup would find it after a "+
			"restore", t), "call UTC on such keys")
	}
	e.uint(z.sort)
	e.text(z.name)
	e.int(int64(z.offset))
}

// time reads a time. One that is dropped needs no location.
func (d *decoder) time(dropped bool) time.Time {
	seconds := d.int()
	t := time.Unix(seconds+firstSecond, int64(d.uint()))
	z := zone{sort: d.uint()}
	if z.sort == inUTC {
		return t.UTC()
	}
	z.name = d.text()
	z.offset = int(d.int())
	if _, here := t.Zone(); dropped || z.sort == inLocalKey || z.sort == inLocal && z.offset == here {
		return t
	}
	return t.In(d.locations.of(z))
}
