package redis

import (
	"maps"
	"slices"
	"strings"
)

// These are the subcommands of COMMAND, which tell clients about the commands of this server.

func (c *call) sorted() []*command { return sortedCommands(c.server.commands) }

// sortedCommands returns the commands that are listed for clients, by name.
func sortedCommands(commands map[string]*command) []*command {
	all := slices.SortedFunc(maps.Values(commands), func(a, b *command) int {
		return strings.Compare(a.name, b.name)
	})
	return slices.DeleteFunc(all, func(d *command) bool { return d.hidden })
}

// named returns the commands that the arguments name, with nil for an unknown one. Without arguments it
// returns all.
func (c *call) named() []*command {
	if len(c.args) == 0 {
		return c.sorted()
	}
	all := make([]*command, len(c.args))
	for i, name := range c.args {
		all[i] = c.server.commands[lower(name)]
	}
	return all
}

func (c *call) commandCount() error { return c.integer(int64(len(c.sorted()))) }

func (c *call) commandInfo() error { return arrayOf(c.client, c.named(), c.describe) }

func (c *call) commandList() error {
	return arrayOf(c.client, c.sorted(), func(d *command) error { return c.text(d.name) })
}

func (c *call) commandDocs() error {
	docs := slices.DeleteFunc(c.named(), func(d *command) bool { return d == nil })
	c.mapping(len(docs))
	for _, d := range docs {
		_ = c.text(d.name)
		_ = c.pairs("summary", d.summary, "group", "generic")
	}
	return nil
}

// describe answers an entry of COMMAND. It has ten parts, of which clients use the first six.
func (c *call) describe(d *command) error {
	if d == nil {
		return c.null()
	}
	c.array(10)
	_ = c.text(d.name)
	_ = c.integer(int64(d.arity))
	c.unordered(1)
	if d.write {
		_ = c.status("write")
	} else {
		_ = c.status("readonly")
	}
	for _, n := range []int{d.first, d.last, d.step} {
		_ = c.integer(int64(n))
	}
	for range 3 { // Categories of ACLs, tips, key specifications.
		c.unordered(0)
	}
	return c.texts() // Subcommands.
}

// runMore carries out a command of the host.
func (c *call) runMore(m Command) error {
	c.waits()
	answer, err := m.Run(c.ctx, asStrings(c.args))
	c.goesOn()
	if err != nil {
		return replyError("ERR " + printable([]byte(err.Error()), maxReason))
	}
	return c.texts(answer...)
}

// maxReason is the most bytes of an error of the host that a client gets.
const maxReason = 1 << 10
