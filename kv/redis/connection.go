package redis

import (
	"fmt"
	"strconv"
	"time"
)

func (c *call) ping() error {
	switch len(c.args) {
	case 0:
		return c.status("PONG")
	case 1:
		return c.bulk(c.args[0])
	default:
		return errArity(c.command.name)
	}
}

func (c *call) echo() error { return c.bulk(c.args[0]) }

// timeOfDay answers the time of this process: seconds since 1970, and microseconds.
func (c *call) timeOfDay() error {
	now := time.Now()
	return c.texts(strconv.FormatInt(now.Unix(), 10), strconv.Itoa(now.Nanosecond()/1000))
}

func (c *call) selectDB() error {
	err := checkDatabase(c.args[0])
	c.astray = err != nil
	if err != nil {
		return err
	}
	return c.ok()
}

// checkDatabase accepts the number of the only database.
func checkDatabase(arg []byte) error {
	n, ok := parseInt(arg)
	switch {
	case !ok:
		return errInteger
	case n != 0:
		return errDatabase
	default:
		return nil
	}
}

func (c *call) quitConn() error {
	c.quit = true
	return c.ok()
}

// reset puts the connection into the state of a new one.
func (c *call) reset() error {
	c.forgetWatches()
	c.multi, c.tracking, c.mute, c.astray = nil, tracking{}, mute{}, false
	c.byKey, c.resp3, c.in.stranger = false, false, c.server.config.Password != nil
	c.tell(&c.about.name, "")
	return c.status("RESET")
}

// order is PAXON.ORDER, which chooses between the two orders of KR1.
func (c *call) order() error {
	const key, connection = "KEY", "CONNECTION"
	switch {
	case len(c.args) > 1:
		return errArity(c.command.name)
	case len(c.args) == 0 && c.byKey:
		return c.text(key)
	case len(c.args) == 0:
		return c.text(connection)
	}
	byKey, err := either(c.args[0], key, connection)
	if err != nil {
		return errOrder
	}
	c.byKey = byKey
	return c.ok()
}

func (c *call) hello() error {
	name, version := c.about.name, int64(2)
	if c.resp3 {
		version = 3
	}
	if len(c.args) > 0 {
		var ok bool
		if version, ok = parseInt(c.args[0]); !ok {
			return errProtoInteger
		}
		if version != 2 && version != 3 {
			return errProtoVersion
		}
	}
	for i := 1; i < len(c.args); i++ {
		option, more := upper(c.args[i]), len(c.args)-i-1
		switch {
		case option == "AUTH" && more >= 2:
			if err := c.authenticate(string(c.args[i+1]), c.args[i+2]); err != nil {
				return err
			}
			i += 2
		case option == "SETNAME" && more >= 1:
			i++
			if !isName(c.args[i]) {
				return errClientName
			}
			if err := c.keeps(); err != nil {
				return err
			}
			name = string(c.args[i])
		default:
			return replyError(fmt.Sprintf("ERR Syntax error in HELLO option '%s'", printable(c.args[i], 128)))
		}
	}
	if c.in.stranger {
		return errHelloAuth
	}
	c.resp3 = version == 3
	c.tell(&c.about.name, name)
	c.mapping(7)
	_ = c.strings([]string{"server", "redis", "version", compatible, "proto"})
	_ = c.integer(version)
	_ = c.text("id")
	_ = c.integer(c.id)
	_ = c.strings([]string{"mode", "standalone", "role", "master", "modules"})
	return c.texts()
}

// foreign ends a connection that has sent an HTTP request. A web page can make a browser send one to any
// address, with commands in its body. Commands that arrived after the first line are not carried out.
func (c *call) foreign() error {
	c.out, c.quit = c.out[:0], true
	c.refuse(refusedHTTP, nil,
		"closed a connection that sent an HTTP request: this port speaks only the protocol of Redis")
	return nil
}
