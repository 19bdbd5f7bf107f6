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
		return c.keeping(cur, kv.Value{Data: data}), int64(len(data))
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
		return c.keeping(cur, kv.Value{Data: data}), int64(len(data))
	}, c.number)
}

func (c *call) incr() error { return c.add(1) }
func (c *call) decr() error { return c.add(-1) }

func (c *call) incrBy() error {
	n, ok := parseInt(c.args[1])
	if !ok {
		return errInteger
	}
	return c.add(n)
}

func (c *call) decrBy() error {
	n, ok := parseInt(c.args[1])
	if !ok {
		return errInteger
	}
	if n == math.MinInt64 { // -n does not exist.
		return errDecrement
	}
	return c.add(-n)
}

func (c *call) add(n int64) error {
	return c.change(func(cur current) (edit, any) {
		var old int64
		if cur.exists {
			var ok bool
			if old, ok = parseInt(cur.value.Data); !ok {
				return edit{}, errInteger
			}
		}
		sum := old + n
		if (sum > old) != (n > 0) && n != 0 {
			return edit{}, errOverflow
		}
		data := strconv.AppendInt(nil, sum, 10)
		return c.keeping(cur, kv.Value{Data: data}), sum
	}, c.number)
}

func (c *call) incrByFloat() error {
	n, ok := parseFloat(c.args[1])
	if !ok {
		return c.read(func(current) error { return errFloat }) // Redis checks the type first.
	}
	return c.change(func(cur current) (edit, any) {
		old := newFloat()
		if cur.exists {
			var ok bool
			if old, ok = parseFloat(cur.value.Data); !ok {
				return edit{}, errFloat
			}
		}
		sum, err := addFloats(old, n)
		if err != nil {
			return edit{}, err
		}
		data := appendFloat(sum)
		return c.keeping(cur, kv.Value{Data: data}), data
	}, c.data)
}

// addFloats returns an error if the sum is not finite.
func addFloats(a, b *big.Float) (*big.Float, error) {
	if a.IsInf() || b.IsInf() {
		return nil, errInfinity
	}
	sum := newFloat().Add(a, b)
	if sum.IsInf() || sum.MantExp(nil) > floatExponent {
		return nil, errInfinity
	}
	return sum, nil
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
