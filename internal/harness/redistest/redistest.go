package redistest

import (
	"testing"

	"github.com/gomodule/redigo/redis"
)

// Client sends each command once, and waits for its reply without a time limit. Several goroutines may use
// it. With only one, all commands go through one connection.
type Client struct{ pool *redis.Pool }

// Dial returns a client that connects at its first command, and is closed at the end of the test.
func Dial(tb testing.TB, address string, options ...redis.DialOption) *Client {
	tb.Helper()
	dial := func() (redis.Conn, error) { return redis.Dial("tcp", address, options...) }
	c := &Client{&redis.Pool{Dial: dial, MaxIdle: 16}}
	tb.Cleanup(c.Close)
	return c
}

// Close ends the client's connections.
func (c *Client) Close() { _ = c.pool.Close() } // The pool returns no error.

// Do sends one command.
func (c *Client) Do(command ...any) Reply { return c.Pipeline(command) }

// Pipeline sends commands without waiting in between. It returns the first error, or else the last reply.
func (c *Client) Pipeline(commands ...[]any) Reply {
	conn := c.pool.Get()
	defer conn.Close() //nolint:errcheck // The reply has the error of a broken connection.
	last := len(commands) - 1
	for _, command := range commands[:last] {
		if err := conn.Send(command[0].(string), command[1:]...); err != nil {
			return Reply{err: err}
		}
	}
	value, err := conn.Do(commands[last][0].(string), commands[last][1:]...)
	return Reply{plain(value), err}
}

// Transaction sends commands between MULTI and EXEC.
func (c *Client) Transaction(commands ...[]any) Reply {
	all := append([][]any{{"MULTI"}}, commands...)
	return c.Pipeline(append(all, []any{"EXEC"})...)
}

// Reply is the answer to a command. A method for a type returns the zero value if the answer has another.
type Reply struct {
	value any
	err   error
}

// Err returns the server's error, or that of the connection. A missing key is no error.
func (r Reply) Err() error { return r.err }

// Val returns nil, a string, an int64, or a []any. A list may contain errors too.
func (r Reply) Val() any { return r.value }

// Text returns a string.
func (r Reply) Text() string {
	text, _ := r.value.(string)
	return text
}

// Int returns a number.
func (r Reply) Int() int64 {
	n, _ := r.value.(int64)
	return n
}

// Texts returns a list of strings, or an error.
func (r Reply) Texts() ([]string, error) { return redis.Strings(r.value, r.err) }

// plain turns the bytes in a reply into strings.
func plain(value any) any {
	switch value := value.(type) {
	case []byte:
		return string(value)
	case []any:
		for i := range value {
			value[i] = plain(value[i])
		}
	}
	return value
}
