package redis

import "paxon/kv"

// draft is a key while a transaction or a run works on it. A hash or a sorted set stays open from one
// command to the next, so each command costs only the fields that it names. It is encoded when a command
// needs all of it, and at the end. A string grows in place.
type draft struct {
	current      // While the draft is stale, its value has no data.
	last    edit // The effect of the steps so far. While the draft is stale, its value has no data either.
	stale   bool // The open collection has changes that are not encoded.
	counted int  // Bytes of the value that already count towards the limit of the transaction.
	room    int  // So many bytes may be appended in place, because the draft has made the data.
}

// reach is how much of a value a command uses.
type reach int

const (
	wholeValue   reach = iota
	noData             // It uses only the existence, the type, the lifetime, or a string's length.
	readsCount         // It asks for the number of fields or members.
	appends            // It adds to the end of a string.
	readsNamed         // It reads the fields or members that its arguments name.
	changesNamed       // It changes some fields or members, by current.opened and call.storing.
)

func reachOf(command string) reach {
	switch command {
	case "expire", "pexpire", "expireat", "pexpireat", "persist", "ttl", "pttl", "expiretime", "pexpiretime",
		"type", "exists", "touch", "del", "unlink", "strlen":
		return noData
	case "hlen", "zcard":
		return readsCount
	case "append":
		return appends
	case "hget", "hmget", "hexists", "hstrlen", "zscore", "zmscore":
		return readsNamed
	case "hset", "hmset", "hsetnx", "hdel", "hincrby", "hincrbyfloat", "zadd", "zincrby", "zrem":
		return changesNamed
	}
	return wholeValue
}

// growth bounds the bytes that a command of changesNamed adds. A sum of floats may have thousands of digits.
func (c *call) growth() int { return c.size + 16*len(c.args) + 8<<10 }

// opens reports whether a command can work on the open collection. A change that may make it too long cannot,
// because it could not be undone.
func (d *draft) opens(c *call, r reach) bool {
	if r == wholeValue || c.command.refuses(d.current) || spreadOf(d.value) != 0 {
		return false
	}
	if r != changesNamed {
		return d.exists
	}
	size := len(d.value.Data)
	if d.open != nil {
		size = d.open.size()
	}
	return size+c.growth() <= c.server.config.Limits.Value
}

// show returns the value for a command. The work is the bytes that it has gone through or copied for that.
// If whole is set, the command gets all data, and the caller counts what it does with them.
func (d *draft) show(s step) (cur current, work int, whole bool) {
	c, r := s.of, s.of.command.reach
	if r == appends && !c.command.refuses(d.current) {
		work = d.makeRoom(s)
		return d.current, work, false
	}
	if r != noData && !d.opens(c, r) {
		work = d.close()
		return d.current, work, true
	}
	if r != noData {
		d.open = d.opened()
	}
	work = d.count(len(d.value.Data))
	if cur = d.current; r == readsNamed || r == readsCount {
		cur.value.Data, cur.index = nil, &index{named: map[string]field{}}
		for _, name := range c.args[1:] {
			cur.index.named[string(name)] = *d.open.find(name)
		}
	}
	if r == readsCount {
		cur.index.count.Store(int64(d.open.len()))
	}
	return cur, work, false
}

// makeRoom lets the string grow in place for an APPEND, and returns the memory that it has allocated.
func (d *draft) makeRoom(s step) (work int) {
	bytes := s.appends()
	if d.room < bytes {
		work, d.room = len(d.value.Data)+s.ahead, s.ahead
		d.value.Data = append(make([]byte, 0, work), d.value.Data...)
	}
	d.room -= bytes
	return work
}

// count returns by how much a value of so many bytes exceeds what was counted for it.
func (d *draft) count(bytes int) (more int) {
	more = max(bytes-d.counted, 0)
	d.counted += more
	return more
}

// take applies the edit of a command that has got the whole value, or has not.
func (d *draft) take(e edit, r reach, whole bool) {
	if e.kind == keep {
		return
	}
	next := draft{last: e, exists: e.kind == put, value: e.value, left: e.value.TTL}
	if e.continues() {
		next.asOf = d.asOf
	}
	if !whole && e.kind == put {
		next.open, next.stale, next.counted = d.open, d.stale || r == changesNamed, d.counted
		next.room = d.room
	}
	*d = next
}

// close encodes the open collection if it has changed, and returns the work of that.
func (d *draft) close() (work int) {
	if d.stale {
		d.value.Data = d.open.value(d.value.Type, 0).Data
		d.last.value.Data = d.value.Data
		work = d.count(len(d.value.Data))
	}
	d.open, d.stale, d.counted = nil, false, 0
	return work
}

// opened returns the hash, or the members of the sorted set, that a command changes.
func (cur current) opened() *hash {
	if cur.open != nil {
		return cur.open
	}
	return &hash{stored: openCollection(cur.value, nil).fields}
}

// storing returns the edit that stores what opened has returned. The key is removed with its last field.
func (c *call) storing(cur current, h *hash) edit {
	if h.size() == 0 {
		return edit{kind: remove}
	}
	v := kv.Value{Type: c.command.holds}
	if cur.open == nil { // Otherwise the draft encodes it later.
		v = h.value(v.Type, 0)
	}
	return cur.keeping(v)
}
