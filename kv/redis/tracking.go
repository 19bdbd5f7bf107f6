package redis

import (
	"strings"

	"github.com/tidwall/redcon"
)

// tracking has the options of CLIENT TRACKING. In Redis, a client with a cache is told when a key has
// changed. Here another process may have changed the key, and this one may learn of it late. So the
// server tells the client to forget each answer right after it, and the client caches nothing for longer.
type tracking struct {
	on      bool
	opt     string // OPTIN or OPTOUT: CLIENT CACHING says for each command whether its answer is kept.
	caching bool   // CLIENT CACHING has reversed the default of opt for the next command.
}

func (c *call) clientTracking() error {
	on, err := either(c.args[0], "ON", "OFF")
	if err != nil {
		return err
	}
	next := tracking{on: on}
	for _, arg := range c.args[1:] {
		switch option := upper(arg); option {
		case "NOLOOP":
		case "OPTIN", "OPTOUT":
			if next.opt != "" && next.opt != option {
				return errOptInOut
			}
			next.opt = option
		case "BCAST", "PREFIX", "REDIRECT":
			return errBroadcast
		default:
			return errSyntax
		}
	}
	if next.on && c.tracking.on && next.opt != c.tracking.opt {
		return errOptSwitch
	}
	c.tracking = next
	if !next.on {
		c.tracking = tracking{}
	}
	return c.ok()
}

func (c *call) clientCaching() error {
	if c.tracking.opt == "" {
		return errCaching
	}
	switch yes, err := either(c.args[0], "YES", "NO"); {
	case err != nil:
		return err
	case yes && c.tracking.opt != "OPTIN":
		return errCachingYes
	case !yes && c.tracking.opt != "OPTOUT":
		return errCachingNo
	}
	c.tracking.caching = true
	return c.ok()
}

func (c *call) clientTrackingInfo() error {
	flags := []string{"off"}
	if c.tracking.on {
		flags = []string{"on"}
	}
	if c.tracking.opt != "" {
		flags = append(flags, strings.ToLower(c.tracking.opt))
	}
	if c.tracking.caching {
		said := map[string]string{"OPTIN": "caching-yes", "OPTOUT": "caching-no"}
		flags = append(flags, said[c.tracking.opt])
	}
	c.mapping(3)
	_ = c.text("flags")
	c.unordered(len(flags))
	_ = c.strings(flags)
	_ = c.text("redirect")
	_ = c.clientGetRedir()
	_ = c.text("prefixes")
	return c.texts()
}

func (c *call) clientGetRedir() error {
	if c.tracking.on {
		return c.integer(0)
	}
	return c.integer(-1)
}

// forget tells a client after an answer that its keys have changed, if the client would cache the answer.
func (c *client) forget(one *call) {
	t := &c.tracking
	if !t.on || one.command == nil || one.command.name == "client|caching" || c.multi != nil {
		return
	}
	keeps := t.opt == "" || t.caching == (t.opt == "OPTIN")
	t.caching = false
	keys := one.keys
	if one.transaction != nil {
		for _, key := range one.transaction.steps.keys {
			keys = append(keys, []byte(key))
		}
	}
	if !keeps || !c.resp3 || len(keys) == 0 || one.transaction == nil && one.command.write {
		return
	}
	c.header('>', 2)
	c.out = redcon.AppendBulkString(c.out, "invalidate") // This is no answer, and needs no room.
	c.array(len(keys))
	for _, key := range keys {
		c.out = redcon.AppendBulk(c.out, key)
	}
	c.begun = len(c.out)
}

// mute has the options of CLIENT REPLY.
type mute struct {
	off  bool
	skip int // How many of the next answers are left out.
}

// next reports whether the next answer is left out.
func (m *mute) next() bool {
	if m.skip > 0 {
		m.skip--
		return true
	}
	return m.off
}

func (c *call) clientReply() error {
	switch upper(c.args[0]) {
	case "ON":
		c.mute = mute{}
		return c.ok()
	case "OFF":
		c.mute = mute{off: true}
	case "SKIP":
		if !c.mute.off {
			c.mute.skip = 2 // This one and the next.
		}
	default:
		return errSyntax
	}
	return nil
}
