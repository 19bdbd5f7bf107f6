package redis

import (
	"math"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"paxon/kv"
)

func (c *call) appendTo() error {
	return c.change(func(cur current) (edit, any) {
		data := cur.value.Data
		if c.steps == nil {
			data = slices.Concat(data, c.args[1])
		} else {
			data = append(data, c.args[1]...) // The transaction has made room: see draft.
		}
		return cur.keeping(kv.Value{Data: data}), int64(len(data))
	}, c.number)
}

// getRange answers the bytes from one index to another, both included. Negative indexes count from the end.
func (c *call) getRange() error {
	first, ok1 := parseInt(c.args[1])
	last, ok2 := parseInt(c.args[2])
	if !ok1 || !ok2 {
		return errInteger
	}
	return c.read(func(cur current) error { return c.bulk(between(cur.value.Data, first, last)) })
}

// between returns the bytes of GETRANGE. Unlike byIndex, it takes an index before the beginning for 0.
func between(data []byte, first, last int64) []byte {
	if first < 0 && last < 0 && first > last {
		return nil
	}
	return byIndex(data, first, max(last, -int64(len(data))))
}

// byIndex returns a part by its first and last index. Negative indexes count from the end.
func byIndex[T any](all []T, first, last int64) []T {
	size := int64(len(all))
	if first < 0 {
		first = max(first+size, 0)
	}
	if last < 0 {
		last += size
	}
	if last = min(last, size-1); first > last {
		return nil
	}
	return all[first : last+1]
}

// setRange overwrites a part of a value. If the value is shorter than the offset, zeros fill the gap.
func (c *call) setRange() error {
	offset, ok := parseInt(c.args[1])
	if !ok {
		return errInteger
	}
	if offset < 0 {
		return errOffset
	}
	part, limit := c.args[2], int64(c.server.config.Limits.Value)
	if len(part) > 0 && offset > limit-int64(len(part)) {
		return errTooLong("value", int(min(offset, math.MaxInt64-maxBulk))+len(part), int(limit))
	}
	return c.change(func(cur current) (edit, any) {
		old := cur.value.Data
		if len(part) == 0 {
			return edit{}, int64(len(old))
		}
		data := make([]byte, max(len(old), int(offset)+len(part)))
		copy(data, old)
		copy(data[offset:], part)
		return cur.keeping(kv.Value{Data: data}), int64(len(data))
	}, c.number)
}

func (c *call) incr() error { return c.add(1) }
func (c *call) decr() error { return c.add(-1) }

func (c *call) incrBy() error { return c.addGiven(1) }
func (c *call) decrBy() error { return c.addGiven(-1) }

// addGiven adds the argument with a sign.
func (c *call) addGiven(sign int64) error {
	n, ok := parseInt(c.args[1])
	if !ok {
		return errInteger
	}
	if sign < 0 && n == math.MinInt64 { // -n does not exist.
		return errDecrement
	}
	return c.add(sign * n)
}

func (c *call) add(n int64) error {
	return c.change(func(cur current) (edit, any) {
		data, told := addInteger(cur.value.Data, cur.exists, n, errInteger)
		return cur.keeping(kv.Value{Data: data}), told
	}, c.number)
}

// addInteger adds n to a stored number, which is 0 unless it exists. It returns the data of the sum and the
// result of the change, which may be an error without data. Wrong is the error if the data is no number.
func addInteger(stored []byte, exists bool, n int64, wrong error) (data []byte, told any) {
	old, ok := parseInt(stored)
	sum := old + n
	switch {
	case exists && !ok:
		return nil, wrong
	case (sum > old) != (n > 0) && n != 0:
		return nil, errOverflow
	}
	return strconv.AppendInt(nil, sum, 10), sum
}

func (c *call) incrByFloat() error {
	n, ok := parseFloat(c.args[1])
	if !ok {
		return c.read(func(current) error { return errFloat }) // Redis checks the type first.
	}
	return c.change(func(cur current) (edit, any) {
		data, told := addFloat(cur.value.Data, cur.exists, n, errFloat)
		return cur.keeping(kv.Value{Data: data}), told
	}, c.data)
}

// addFloat is addInteger for a number with a fraction. The sum must be finite.
func addFloat(stored []byte, exists bool, n *big.Float, wrong error) (data []byte, told any) {
	old, ok := newFloat(), true
	if exists {
		old, ok = parseFloat(stored)
	}
	if !ok {
		return nil, wrong
	}
	if old.IsInf() || n.IsInf() {
		return nil, errInfinity
	}
	sum := newFloat().Add(old, n)
	if sum.MantExp(nil) > floatExponent {
		return nil, errInfinity
	}
	data = appendFloat(sum)
	return data, data
}

// Redis computes in long double, which has 64 bits of precision on most machines. This code uses the same
// precision.
const (
	floatPrecision = 64
	floatExponent  = 1 << 14
	floatLeast     = -16444    // The exponent of the least number above 0.
	floatLength    = 5<<10 - 1 // The most bytes of a number that is read.
)

func newFloat() *big.Float { return new(big.Float).SetPrec(floatPrecision) }

// parseFloat reads a decimal or hexadecimal number, or an infinity.
func parseFloat(b []byte) (*big.Float, bool) {
	text := string(b)
	if len(text) == 0 || len(text) > floatLength {
		return nil, false
	}
	switch strings.ToLower(strings.TrimLeft(text, "+-")) {
	case "inf", "infinity":
		return newFloat().SetInf(text[0] == '-'), strings.Count(text, "-")+strings.Count(text, "+") < 2
	}
	base, letters := 10, "0123456789+-.eE"
	if isHexNumber(text) {
		base, letters = 0, "0123456789+-.abcdefABCDEFxXpP"
	}
	if strings.Trim(text, letters) != "" {
		return nil, false
	}
	f, _, err := newFloat().Parse(text, base)
	if err != nil || f.IsInf() || f.Sign() == 0 && !isZero(text) {
		return nil, false
	}
	if exponent := f.MantExp(nil); exponent > floatExponent || exponent < floatLeast {
		return nil, false
	}
	return f, true
}

// appendFloat formats a number with up to 17 decimal places, as Redis does.
func appendFloat(f *big.Float) []byte {
	text := strings.TrimRight(f.Text('f', 17), "0")
	text = strings.TrimSuffix(text, ".")
	if text == "-0" {
		text = "0"
	}
	return []byte(text)
}
