package redis

import (
	"fmt"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// about is what other clients can learn about a client.
type about struct {
	// The client sets these strings under the server's lock, which other clients need to read them.
	name, library, libraryVersion string

	killed bool // CLIENT KILL has closed its connection. The server's lock guards this field.

	last   atomic.Pointer[command]
	active atomic.Int64 // When it sent the last command, in nanoseconds since 1970.
}

// note records the last command of a client. It is nil if the client sent an unknown one.
func (a *about) note(d *command, now time.Time) {
	a.last.Store(d)
	a.active.Store(now.UnixNano())
}

// uncounted has the fields of CLIENT LIST that libraries expect, and that this server does not count.
const uncounted = "multi=-1 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 obl=0 oll=0 omem=0 tot-mem=0 events=r "

// line returns a line of CLIENT LIST. Another client calls it with the server's lock.
func (c *client) line() string {
	last, idle := "NULL", time.Since(c.since)
	if at := c.about.active.Load(); at > 0 {
		idle = time.Since(time.Unix(0, at))
	}
	if d := c.about.last.Load(); d != nil {
		last = d.name
	}
	return fmt.Sprintf("id=%d addr=%s laddr=%s name=%s age=%d idle=%d flags=N db=0 sub=0 psub=0 ssub=0 "+
		uncounted+"cmd=%s user=default redir=-1 lib-name=%s lib-ver=%s\n",
		c.id, address(c.socket, net.Conn.RemoteAddr), address(c.socket, net.Conn.LocalAddr), c.about.name,
		int(time.Since(c.since).Seconds()), int(idle.Seconds()), last,
		c.about.library, c.about.libraryVersion)
}

// address returns the address of one end of a connection.
func address(conn net.Conn, end func(net.Conn) net.Addr) string {
	if a := end(conn); a != nil {
		return a.String()
	}
	return ""
}

// others returns the clients that a filter accepts, in the order of their ids. A killed client is not among
// them, although its goroutine may not have ended yet.
func (s *Server) others(fits filter) []*client {
	var found []*client
	for c := range s.clients {
		if !c.about.killed && fits(c) {
			found = append(found, c)
		}
	}
	slices.SortFunc(found, func(a, b *client) int { return int(a.id - b.id) })
	return found
}

func (c *call) clientID() error { return c.integer(c.id) }

func (c *call) clientGetName() error {
	if c.about.name == "" {
		return c.null()
	}
	return c.text(c.about.name)
}

func (c *call) clientSetName() error {
	if !isName(c.args[0]) {
		return errClientName
	}
	return c.keep(&c.about.name, c.args[0])
}

// keep is tell for an argument, and answers the command.
func (c *client) keep(what *string, arg []byte) error {
	if err := c.keeps(); err != nil {
		return err
	}
	c.tell(what, string(arg))
	return c.ok()
}

// tell sets a string that other clients can read.
func (c *client) tell(what *string, text string) {
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	*what = text
}

func isName(b []byte) bool {
	return !slices.ContainsFunc(b, func(c byte) bool { return c < '!' || c > '~' })
}

// clientSetInfo records the client's library.
func (c *call) clientSetInfo() error {
	var what *string
	option := upper(c.args[0])
	switch option {
	case "LIB-NAME":
		what = &c.about.library
	case "LIB-VER":
		what = &c.about.libraryVersion
	default:
		return replyError(fmt.Sprintf("ERR Unrecognized option '%s'", printable(c.args[0], 128)))
	}
	if !isName(c.args[1]) {
		return replyError("ERR " + strings.ToLower(option) +
			" cannot contain spaces, newlines or special characters.")
	}
	return c.keep(what, c.args[1])
}

func (c *call) clientInfo() error {
	if a := &c.about; !c.fits(len(a.name) + len(a.library) + len(a.libraryVersion)) {
		return nil
	}
	return c.verbatim(c.line())
}

// lines answers a line for each client that a filter accepts. It does not hold the server's lock while it
// waits for memory.
func (c *client) lines(fits filter) error {
	const usual = 3 * len(uncounted) // Bytes of a line without its names.
	s, size := c.server, 0
	s.mu.Lock()
	for other := range s.clients {
		if a := &other.about; fits(other) {
			size += usual + len(a.name) + len(a.library) + len(a.libraryVersion)
		}
	}
	s.mu.Unlock()
	if !c.fits(size) {
		return nil
	}
	var b strings.Builder
	s.mu.Lock()
	for _, other := range s.others(fits) {
		b.WriteString(other.line())
	}
	s.mu.Unlock()
	return c.verbatim(b.String())
}

// filter chooses clients.
type filter = func(*client) bool

// clientList answers a line for each client, or for those of a TYPE or with some IDs.
func (c *call) clientList() error {
	switch {
	case len(c.args) == 0:
		return c.lines(func(*client) bool { return true })
	case len(c.args) == 2 && upper(c.args[0]) == "TYPE":
		fits, err := parseFilter("TYPE", c.args[1])
		if err != nil {
			return err
		}
		return c.lines(fits)
	case len(c.args) >= 2 && upper(c.args[0]) == "ID":
		ids := map[int64]bool{}
		for _, arg := range c.args[1:] {
			id, ok := parseInt(arg)
			if !ok || id < 1 {
				return errClientID
			}
			ids[id] = true
		}
		return c.lines(func(other *client) bool { return ids[other.id] })
	}
	return errSyntax
}

// parseFilter reads a filter of CLIENT KILL. All clients of this server have the type "normal".
func parseFilter(name string, arg []byte) (filter, error) {
	switch name {
	case "ID":
		id, ok := parseInt(arg)
		if !ok || id < 1 {
			return nil, errKillID
		}
		return func(c *client) bool { return c.id == id }, nil
	case "ADDR":
		return func(c *client) bool { return address(c.socket, net.Conn.RemoteAddr) == string(arg) }, nil
	case "LADDR":
		return func(c *client) bool { return address(c.socket, net.Conn.LocalAddr) == string(arg) }, nil
	case "TYPE":
		kind := lower(arg)
		if !slices.Contains([]string{"normal", "master", "replica", "slave", "pubsub"}, kind) {
			return nil, replyError(fmt.Sprintf("ERR Unknown client type '%s'", printable(arg, 128)))
		}
		return func(*client) bool { return kind == "normal" }, nil
	case "USER":
		if string(arg) != defaultUser {
			return nil, replyError(fmt.Sprintf("ERR No such user '%s'", printable(arg, 128)))
		}
		return func(*client) bool { return true }, nil
	}
	return nil, errSyntax
}

// clientKill closes connections: that of an address (CLIENT KILL addr), or those that meet all filters.
func (c *call) clientKill() (err error) {
	args, old := c.args, len(c.args) == 1
	if old {
		args = [][]byte{[]byte("ADDR"), args[0]}
	}
	filters, skipMe := []filter{}, !old
	for pair := range slices.Chunk(args, 2) {
		var fits filter
		switch name := upper(pair[0]); {
		case len(pair) < 2:
			err = errSyntax
		case name == "SKIPME":
			skipMe, err = either(pair[1], "YES", "NO")
		default:
			fits, err = parseFilter(name, pair[1])
			filters = append(filters, fits)
		}
		if err != nil {
			return err
		}
	}
	killed := c.kill(func(other *client) bool {
		return !(skipMe && other == c.client) &&
			!slices.ContainsFunc(filters, func(fits filter) bool { return !fits(other) })
	})
	switch {
	case !old:
		return c.integer(int64(killed))
	case killed == 0:
		return errNoClient
	default:
		return c.ok()
	}
}

// kill closes the connections that a filter accepts. The client's own connection ends after the answer.
func (c *call) kill(fits filter) int {
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	found := c.server.others(fits)
	for _, other := range found {
		if other == c.client {
			c.quit = true
		} else {
			other.about.killed = true
			_ = other.socket.Close() // Even after an error nothing more is read.
		}
	}
	return len(found)
}

// clientSwitch accepts ON or OFF for an option that has no effect here.
func (c *call) clientSwitch() error {
	if _, err := either(c.args[0], "ON", "OFF"); err != nil {
		return err
	}
	return c.ok()
}
