package redis

import (
	"cmp"
	"context"
	"math"
	"strings"
	"time"

	"paxon/kv"
)

// lifetime is how long a key lives, by the options of a command.
type lifetime struct {
	option string // In capitals: EX, PX, EXAT, PXAT, KEEPTTL, PERSIST, or nothing.
	given  []byte
	ttl    time.Duration // 0 means for ever.
	past   bool          // The given time of day has passed.
}

// take reads an option at the beginning of args, and returns how many arguments it has. It returns 0 if
// the option is not among those allowed, or if another one came before. The same option may come twice.
func (l *lifetime) take(args [][]byte, allowed string) int {
	option := upper(args[0])
	if l.option != "" && l.option != option || !strings.Contains(allowed, " "+option+" ") {
		return 0
	}
	if option == "KEEPTTL" || option == "PERSIST" {
		l.option = option
		return 1
	}
	if len(args) < 2 {
		return 0
	}
	l.option, l.given = option, args[1]
	return 2
}

// parseLifetime is take for a command that has no other options.
func parseLifetime(args [][]byte, allowed string) (l lifetime, ok bool) {
	for len(args) > 0 {
		n := l.take(args, allowed)
		if n == 0 {
			return l, false
		}
		args = args[n:]
	}
	return l, true
}

// The options that commands allow, each between spaces.
const (
	lifetimes     = " EX PX EXAT PXAT "
	setLifetimes  = lifetimes + "KEEPTTL "
	readLifetimes = lifetimes + "PERSIST "
)

// resolve parses the number of the option, which must be more than 0. The name is for errors.
func (l *lifetime) resolve(name string) error {
	if l.given == nil {
		return nil
	}
	n, ok := parseInt(l.given)
	if !ok {
		return errInteger
	}
	unit := time.Second
	if l.option[0] == 'P' {
		unit = time.Millisecond
	}
	if n <= 0 {
		return errExpireTime(name)
	}
	return l.in(n, unit, strings.HasSuffix(l.option, "AT"), name)
}

// in sets the lifetime to n units from now. With at set, n is a time of day: units since 1970, by the
// clock of this process. Like Redis, it refuses numbers that overflow in milliseconds, also if they are
// negative. It cuts a lifetime to kv.MaxTTL, because programs give the year 9999 for "never".
func (l *lifetime) in(n int64, unit time.Duration, at bool, name string) error {
	const most = int64(kv.MaxTTL / time.Millisecond)
	if n < math.MinInt64/int64(unit/time.Millisecond) || n > math.MaxInt64/int64(unit/time.Millisecond) {
		return errExpireTime(name)
	}
	ms := n * int64(unit/time.Millisecond)
	switch now := time.Now().UnixMilli(); {
	case at && ms > 0:
		ms -= now
	case ms > math.MaxInt64-now:
		return errExpireTime(name)
	}
	l.past = ms <= 0
	l.ttl = time.Duration(min(max(ms, 0), most)) * time.Millisecond
	return nil
}

// put returns the edit that gives a key a value for this lifetime. The key has the value cur now.
func (l *lifetime) put(cur current, data []byte) edit {
	switch {
	case l.past:
		return edit{kind: remove}
	case l.option == "KEEPTTL":
		return cur.keeping(kv.Value{Data: data})
	default:
		return edit{put, kv.Value{TTL: l.ttl, Data: data}}
	}
}

// assistExpiry slows a client that begins lifetimes faster than the process ends them (KV8). The commands of
// the batch have their answers by then, so none fails because of the wait.
func (c *client) assistExpiry(ctx context.Context) {
	if c.batch.lifetimes == 0 {
		return
	}
	c.waits()
	defer c.goesOn()
	c.server.config.Expiry.Assist(ctx, c.batch.lifetimes)
}

func (c *call) expire() error    { return c.expireIn(time.Second, false) }
func (c *call) pexpire() error   { return c.expireIn(time.Millisecond, false) }
func (c *call) expireAt() error  { return c.expireIn(time.Second, true) }
func (c *call) pexpireAt() error { return c.expireIn(time.Millisecond, true) }

func (c *call) expireIn(unit time.Duration, at bool) error {
	var o flags
	for _, option := range c.args[2:] {
		if !o.set(option, "NX", "XX", "GT", "LT") {
			return replyError("ERR Unsupported option " + printable(option, 128))
		}
	}
	switch {
	case o.nx && (o.xx || o.gt || o.lt):
		return errExpireOptions
	case o.gt && o.lt:
		return errExpireCompare
	}
	n, ok := parseInt(c.args[1])
	if !ok {
		return errInteger
	}
	var l lifetime
	if err := l.in(n, unit, at, c.command.name); err != nil {
		return err
	}
	return c.change(func(cur current) (edit, any) {
		left := cur.left // 0 means for ever.
		if !cur.exists || o.nx && left > 0 || o.xx && left == 0 ||
			o.gt && (left == 0 || l.ttl <= left) || o.lt && left > 0 && l.ttl >= left {
			return edit{}, false
		}
		if spreadOf(cur.value) != 0 {
			return edit{}, errSpread
		}
		e := l.put(cur, cur.value.Data)
		e.value.Type = cur.value.Type
		return e, true
	}, c.whether)
}

func (c *call) persist() error {
	return c.change(func(cur current) (edit, any) {
		if !cur.exists || cur.value.TTL == 0 {
			return edit{}, false
		}
		return edit{put, kv.Value{Type: cur.value.Type, Data: cur.value.Data}}, true
	}, c.whether)
}

func (c *call) ttl() error         { return c.timeLeft(time.Second, false) }
func (c *call) pttl() error        { return c.timeLeft(time.Millisecond, false) }
func (c *call) expireTime() error  { return c.timeLeft(time.Second, true) }
func (c *call) pexpireTime() error { return c.timeLeft(time.Millisecond, true) }

// timeLeft answers the remaining lifetime, rounded to a unit. With at set, it answers when that ends: in
// units since 1970, by the clock of this process.
func (c *call) timeLeft(unit time.Duration, at bool) error {
	return c.read(func(cur current) error {
		ms, each := cur.left.Milliseconds(), unit.Milliseconds()
		switch {
		case !cur.exists:
			return c.integer(-2)
		case cur.value.TTL == 0:
			return c.integer(-1)
		case at: // A time.Duration since 1970 would end in the year 2262.
			ms = cmp.Or(cur.asOf, time.Now()).Add(cur.left).UnixMilli()
		}
		return c.integer((ms + each/2) / each)
	})
}

// getEx answers a value, and changes its lifetime.
func (c *call) getEx() error {
	l, ok := parseLifetime(c.args[1:], readLifetimes)
	if !ok {
		return errSyntax
	}
	if l.option == "" {
		return c.get()
	}
	if err := l.resolve(c.command.name); err != nil {
		return c.read(func(cur current) error { // Redis checks the key first.
			if !cur.exists {
				return c.null()
			}
			return err
		})
	}
	return c.change(func(cur current) (edit, any) {
		if !cur.exists || l.option == "PERSIST" && cur.value.TTL == 0 {
			return edit{}, cur
		}
		return l.put(cur, cur.value.Data), cur
	}, c.before)
}
