package lag

import (
	"cmp"
	"slices"

	"paxon/register"
)

// mostMarks bounds the memory of offsets.
const mostMarks = 512

// offsets converts instances into bytes, because a heartbeat tells only an instance.
type offsets struct {
	last mark
	// marks are some earlier ones, in order. The older they are, the further they are apart.
	marks []mark
}

// mark is how many bytes this incarnation had delivered before an instance.
type mark struct {
	instance register.Instance
	bytes    int64
}

// add follows the delivery of an instance. It keeps a mark for each step of so many bytes.
func (o *offsets) add(l register.Instance, bytes, step int) {
	if l != o.last.instance { // This is the first delivery, or a snapshot has skipped some.
		o.last.instance, o.marks = l, nil
	}
	if n := len(o.marks); n == 0 || o.last.bytes-o.marks[n-1].bytes >= int64(step) {
		o.keep(o.last)
	}
	o.last = mark{l + 1, o.last.bytes + int64(bytes)}
}

// keep appends a mark. To make room, it drops every second one of the older half.
func (o *offsets) keep(r mark) {
	if len(o.marks) == mostMarks {
		for i := range mostMarks / 4 {
			o.marks[i] = o.marks[2*i]
		}
		o.marks = slices.Delete(o.marks, mostMarks/4, mostMarks/2)
	}
	o.marks = append(o.marks, r)
}

// before estimates the bytes before an instance. Between two marks, all instances count as equally long.
// Those before the first mark count like those behind it, so the result may be negative.
func (o *offsets) before(l register.Instance) int64 {
	if l >= o.last.instance || len(o.marks) == 0 {
		return o.last.bytes
	}
	i, _ := slices.BinarySearchFunc(o.marks, l, func(r mark, l register.Instance) int {
		return cmp.Compare(r.instance, l)
	})
	i = max(i, 1)
	from, to := o.marks[i-1], o.last
	if i < len(o.marks) {
		to = o.marks[i]
	}
	each := float64(to.bytes-from.bytes) / float64(to.instance-from.instance)
	return from.bytes + int64(each*(float64(l)-float64(from.instance)))
}
