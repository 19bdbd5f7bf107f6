package redis

import "paxon/kv"

// copying reports whether a command makes a new value of the one at its key. It is wide if its new value may
// be far longer than the old one and the arguments together.
func (c *call) copying() (is, wide bool) {
	if c.err != nil || !c.command.write {
		return false, false
	}
	switch c.command.name {
	case "rename", "renamenx", "copy":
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

// copyBytes bounds the memory that a command copies beyond its weight, as the next one of the batch (KR4). A
// short command such as APPEND makes a whole new value, which stays in memory until the command is answered.
// The commands before it may have made that value longer. A transaction counts as at most one value, because
// it has its own bound.
func (b *batch) copyBytes(next *call) (bytes int) {
	most := next.server.config.Limits.Value
	for _, one := range next.inner() {
		is, wide := one.copying()
		if wide || is && b.wide {
			return most
		}
		if is {
			bytes += b.size + next.size
		}
	}
	return min(bytes, most)
}
