package redis

import (
	"strconv"

	"github.com/tidwall/redcon"
)

// These methods append an answer to those of the client. They encode it in the version of the protocol
// that the client has chosen. RESP3 has some forms that RESP2 lacks. They leave out a string that has no
// room, and settle then answers with an error.

func (c *client) ok() error {
	c.out = redcon.AppendOK(c.out)
	return nil
}

func (c *client) null() error {
	if c.resp3 {
		c.out = append(c.out, "_\r\n"...)
	} else {
		c.out = redcon.AppendNull(c.out)
	}
	return nil
}

// nullArray answers that there is no array.
func (c *client) nullArray() error {
	if c.resp3 {
		return c.null()
	}
	c.out = append(c.out, "*-1\r\n"...)
	return nil
}

func (c *client) status(text string) error {
	c.out = redcon.AppendString(c.out, text)
	return nil
}

func (c *client) integer(n int64) error {
	c.out = redcon.AppendInt(c.out, n)
	return nil
}

func (c *client) boolean(is bool) error {
	if is {
		return c.integer(1)
	}
	return c.integer(0)
}

func (c *client) bulk(b []byte) error {
	if c.fits(len(b)) {
		c.out = redcon.AppendBulk(c.out, b)
	}
	return nil
}

func (c *client) text(s string) error {
	if c.fits(len(s)) {
		c.out = redcon.AppendBulkString(c.out, s)
	}
	return nil
}

// verbatim answers a text for people. RESP3 marks it as such.
func (c *client) verbatim(s string) error {
	if !c.resp3 || !c.fits(len(s)) {
		return c.text(s)
	}
	c.header('=', len("txt:")+len(s))
	c.out = append(c.out, "txt:"...)
	c.out = append(c.out, s...)
	c.out = append(c.out, "\r\n"...)
	return nil
}

// array begins an array of n parts, which the caller appends.
func (c *client) array(n int) { c.header('*', n) }

// mapping begins a map of n pairs, which the caller appends. In RESP2 it is an array.
func (c *client) mapping(n int) {
	if c.resp3 {
		c.header('%', n)
	} else {
		c.header('*', 2*n)
	}
}

// unordered begins a set of n parts, which the caller appends. In RESP2 it is an array.
func (c *client) unordered(n int) {
	if c.resp3 {
		c.header('~', n)
	} else {
		c.header('*', n)
	}
}

func (c *client) header(kind byte, n int) {
	c.out = append(c.out, kind)
	c.out = strconv.AppendInt(c.out, int64(n), 10)
	c.out = append(c.out, "\r\n"...)
}

// arrayOf answers an array with a part for each element.
func arrayOf[T any](c *client, all []T, answer func(T) error) error {
	c.array(len(all))
	for _, one := range all {
		_ = answer(one)
	}
	return nil
}

// texts answers an array of strings.
func (c *client) texts(all ...string) error { return arrayOf(c, all, c.text) }

// pairs answers a map of strings, given as names and values in turn.
func (c *client) pairs(all ...string) error {
	c.mapping(len(all) / 2)
	return c.strings(all)
}

func (c *client) strings(all []string) error {
	for _, s := range all {
		_ = c.text(s)
	}
	return nil
}

// value answers the data of a value, or null if there is none.
func (c *client) value(cur current) error {
	if !cur.exists {
		return c.null()
	}
	return c.bulk(cur.value.Data)
}

// done answers OK, whatever the result of a change.
func (c *call) done(any) error { return c.ok() }

// before answers the value that a change has found.
func (c *call) before(told any) error {
	cur, _ := told.(current)
	return c.value(cur)
}

// data answers bytes that are the result of a change.
func (c *call) data(told any) error {
	data, _ := told.([]byte)
	return c.bulk(data)
}

// whether answers 1 if a change has done something, and otherwise 0.
func (c *call) whether(told any) error { return c.boolean(told == true) }

// number answers the number that is the result of a change.
func (c *call) number(told any) error {
	n, _ := told.(int64)
	return c.integer(n)
}
