package redis

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/zeebo/xxh3"

	"paxon/kv"
)

// condition is about the current value of a key. IFEQ and IFNE compare the value itself, IFDEQ and IFDNE
// its digest.
type condition struct {
	option string // In capitals; empty if there is no condition.
	given  []byte
}

// take reads a condition at the beginning of args, and returns how many arguments it has: 0 if there is
// none.
func (f *condition) take(args [][]byte) (int, error) {
	option := upper(args[0])
	switch option {
	case "IFEQ", "IFNE", "IFDEQ", "IFDNE":
	default:
		return 0, nil
	}
	if f.option != "" || len(args) < 2 {
		return 0, errSyntax
	}
	f.option, f.given = option, args[1]
	if strings.HasPrefix(option, "IFD") && (len(f.given) != digestLength || !isHex(f.given)) {
		return 0, errDigest
	}
	return 2, nil
}

// holds reports whether the condition is met. A key that is not there equals nothing.
func (f *condition) holds(cur current) bool {
	var equal bool
	switch f.option {
	case "":
		return true
	case "IFEQ", "IFNE":
		equal = cur.exists && bytes.Equal(cur.value.Data, f.given)
	default:
		equal = cur.exists && strings.EqualFold(digest(cur.value.Data), string(f.given))
	}
	return equal == strings.HasSuffix(f.option, "EQ")
}

// refuses reports whether there is a condition, and a value that is no string.
func (f *condition) refuses(cur current) bool {
	return f.option != "" && cur.exists && cur.value.Type != kv.String
}

// digest is XXH3 of 64 bits in hexadecimal, as in Redis 8.4.
func digest(data []byte) string { return fmt.Sprintf("%016x", xxh3.Hash(data)) }

const digestLength = 16

func (c *call) digestOf() error {
	return c.read(func(cur current) error {
		if !cur.exists {
			return c.null()
		}
		return c.text(digest(cur.value.Data))
	})
}

// delEx is DELEX of Redis 8.4. It deletes a key if a condition holds.
func (c *call) delEx() error {
	var f condition
	if len(c.args) > 1 {
		n, err := f.take(c.args[1:])
		if err != nil {
			return err
		}
		if n != len(c.args)-1 {
			return errSyntax
		}
	}
	return c.removeIfValue(f)
}

// delIfEq is DELIFEQ of Valkey 9.0.
func (c *call) delIfEq() error { return c.removeIfValue(condition{option: "IFEQ", given: c.args[1]}) }

func (c *call) removeIfValue(f condition) error {
	return c.change(func(cur current) (edit, any) {
		switch {
		case f.refuses(cur):
			return edit{}, errWrongType
		case !cur.exists || !f.holds(cur):
			return edit{}, false
		}
		return edit{kind: remove}, true
	}, c.whether)
}

// readVersion is PAXON.GET.
func (c *call) readVersion() error {
	return c.read(func(cur current) error {
		if !cur.exists {
			return c.null()
		}
		c.array(2)
		_ = c.integer(int64(cur.version))
		return c.bulk(cur.value.Data)
	})
}

// parseVersion reads a version as PAXON.GET answers it, or 0 for a key that does not exist.
func parseVersion(arg []byte) (uint64, error) {
	n, ok := parseInt(arg)
	if !ok || n < 0 {
		return 0, errVersion
	}
	return uint64(n), nil
}

// compareAndSet is PAXON.CAS.
func (c *call) compareAndSet() error {
	version, err := parseVersion(c.args[1])
	if err != nil {
		return err
	}
	l, ok := parseLifetime(c.args[3:], setLifetimes)
	if !ok {
		return errSyntax
	}
	if err := l.resolve(c.command.name); err != nil {
		return err
	}
	return c.change(func(cur current) (edit, any) {
		if cur.exists != (version > 0) || cur.exists && cur.version != version {
			return edit{}, false
		}
		return l.put(cur, c.args[2]), true
	}, func(told any) error {
		if told != true {
			return c.null()
		}
		return c.integer(int64(c.version))
	})
}

// compareAndDelete is PAXON.DEL.
func (c *call) compareAndDelete() error {
	version, err := parseVersion(c.args[1])
	if err != nil {
		return err
	}
	return c.change(func(cur current) (edit, any) {
		if !cur.exists || cur.version != version {
			return edit{}, false
		}
		return edit{kind: remove}, true
	}, c.whether)
}
