package redis

import "paxon/kv"

// copies bounds the copies of values that the changes of one batch make (KR4). A short command such as APPEND
// makes a whole new value, which stays in memory until the command is answered. So a batch ends before its
// copies can have more than Limits.Answer bytes.
//
// The first copy at a key is not counted, because it replaces what the store holds. Each other one counts as
// Limits.Value, unless the batch just before has seen how long the value is. A transaction counts as its
// commands, but at most as one such value: it has its own bound.
type copies struct {
	bytes int
	// sizes has the keys of the copies, with the bytes of their items after the batch's last change.
	sizes map[string]int
	wide  bool // A command may make a value of any length at a key.

	before map[string]int // The sizes of the batch just before.
	slack  int            // Bytes of the arguments of that batch. MSET does not note its sizes.
}

// copying reports whether a command makes a new value of the one at its key. It is wide if its new value may
// be far longer than the old one and the arguments together.
func (c *call) copying() (is, wide bool) {
	if c.err != nil || !c.command.write {
		return false, false
	}
	switch c.command.name {
	case "rename", "renamenx", "copy", "exec":
		return true, true
	case "setrange":
		offset, _ := parseInt(c.args[1])
		return true, offset > nearOffset
	case "append", "getex", "persist", "expire", "pexpire", "expireat", "pexpireat":
		return true, false
	}
	return c.command.holds != kv.String, false
}

// nearOffset is the greatest offset of a SETRANGE that is not wide.
const nearOffset = 64 << 10

// copyBytes returns what a command would count as the next one of the batch.
func (b *batch) copyBytes(next *call) (bytes int) {
	most, inner := next.server.config.Limits.Value, next.inner()
	var own map[string]bool // The keys of the copies that its transaction has made so far.
	for _, one := range inner {
		is, wide := one.copying()
		_, again := b.copies.sizes[one.key]
		size, known := b.copies.before[one.key]
		switch {
		case !is:
		case !again && !own[one.key] && !wide:
			if len(inner) > 1 {
				own = setIn(own, one.key, true)
			}
		case wide, b.copies.wide, !known:
			return most
		default:
			bytes = min(most, bytes+max(size, nearOffset)+b.copies.slack+b.size+next.size)
		}
	}
	return bytes
}

// setIn stores a value in a map that may be nil, and returns the map.
func setIn[V any](m map[string]V, key string, value V) map[string]V {
	if m == nil {
		m = map[string]V{}
	}
	m[key] = value
	return m
}

// countCopy counts a command that joins the batch.
func (b *batch) countCopy(next *call) {
	p := &b.copies
	p.bytes += b.copyBytes(next)
	for _, one := range next.inner() {
		if is, wide := one.copying(); is {
			p.wide = p.wide || wide
			p.sizes = setIn(p.sizes, one.key, next.server.config.Limits.Value) // Until a change has ended.
		}
	}
}

// note records the item that a change of the batch has left.
func (p *copies) note(key string, item kv.Item) {
	if _, copied := p.sizes[key]; copied {
		p.sizes[key] = len(item.Value)
	}
}

// next begins the count for the batch that follows one with so many bytes of arguments.
func (p *copies) next(arguments int) {
	if p.wide {
		clear(p.sizes)
	}
	clear(p.before)
	*p = copies{sizes: p.before, before: p.sizes, slack: arguments}
}

// forget drops the sizes that were seen. Other clients may change the values while this one is silent.
func (p *copies) forget() { clear(p.before) }
