package tob

import (
	"cmp"
	"slices"

	"paxon/register"
)

// mostReadings bounds the memory of an odometer.
const mostReadings = 512

// odometer converts instances into bytes, for the throttle. A heartbeat tells only an instance, and one
// instance may be a million times as long as another.
type odometer struct {
	last reading
	// readings are some earlier ones, in order. The older they are, the further they are apart.
	readings []reading
}

// reading is how many bytes this incarnation had delivered before an instance.
type reading struct {
	instance register.Instance
	bytes    int64
}

// add follows the delivery of an instance. It keeps a reading for each step of so many bytes.
func (o *odometer) add(l register.Instance, bytes, step int) {
	if l != o.last.instance { // This is the first delivery, or a snapshot has skipped some.
		o.last.instance, o.readings = l, nil
	}
	if n := len(o.readings); n == 0 || o.last.bytes-o.readings[n-1].bytes >= int64(step) {
		o.keep(o.last)
	}
	o.last = reading{l + 1, o.last.bytes + int64(bytes)}
}

// keep appends a reading. To make room, it drops every second one of the older half.
func (o *odometer) keep(r reading) {
	if len(o.readings) == mostReadings {
		for i := range mostReadings / 4 {
			o.readings[i] = o.readings[2*i]
		}
		o.readings = slices.Delete(o.readings, mostReadings/4, mostReadings/2)
	}
	o.readings = append(o.readings, r)
}

// before estimates the bytes before an instance. Between two readings, all instances count as equally long.
// Those before the first reading count like those behind it, so the result may be negative.
func (o *odometer) before(l register.Instance) int64 {
	if l >= o.last.instance || len(o.readings) == 0 {
		return o.last.bytes
	}
	i, _ := slices.BinarySearchFunc(o.readings, l, func(r reading, l register.Instance) int {
		return cmp.Compare(r.instance, l)
	})
	i = max(i, 1)
	from, to := o.readings[i-1], o.last
	if i < len(o.readings) {
		to = o.readings[i]
	}
	each := float64(to.bytes-from.bytes) / float64(to.instance-from.instance)
	return from.bytes + int64(each*(float64(l)-float64(from.instance)))
}

// since estimates the bytes from an instance on.
func (o *odometer) since(l register.Instance) int64 { return o.last.bytes - o.before(l) }
