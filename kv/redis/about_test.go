package redis_test

import (
	"io"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestClients shows what a client may learn of others, and that it can close their connections.
func TestClients(t *testing.T) {
	server := start(t, nil)
	c := dial(t, server)
	other, in := raw(t, server)
	write(t, other, "CLIENT SETNAME other\r\nCLIENT SETINFO LIB-NAME mine\r\nCLIENT ID\r\n")
	require.Equal(t, "+OK", line(t, in))
	require.Equal(t, "+OK", line(t, in))
	id, err := strconv.Atoi(strings.TrimPrefix(line(t, in), ":"))
	require.NoError(t, err)

	list := c.Do("CLIENT", "LIST").Text()
	assert.Equal(t, 2, strings.Count(list, "\n"))
	assert.Contains(t, list, " name=other ")
	assert.Contains(t, list, " lib-name=mine ")
	assert.Contains(t, list, " addr="+other.LocalAddr().String()+" laddr="+server.Addr().String()+" ")
	assert.Contains(t, list, " cmd=client|list ")
	for _, number := range []string{ // redis-py reads these of CLIENT INFO, and fails without one.
		"id", "age", "idle", "db", "sub", "psub", "multi", "qbuf", "qbuf-free", "obl", "argv-mem", "oll",
		"omem", "tot-mem",
	} {
		assert.Regexp(t, "(^| )"+number+"=-?[0-9]+ ", list)
	}
	one := c.Do("client", "list", "id", id, 1000).Val()
	assert.Contains(t, one, "id="+strconv.Itoa(id)+" ")
	assert.NotContains(t, one, "\nid=")
	assert.Empty(t, c.Do("client", "list", "type", "pubsub").Val())
	assert.Contains(t, c.Do("CLIENT", "INFO").Text(), " cmd=client|info ")

	filter := func(words ...any) int64 {
		killed := c.Do(append([]any{"CLIENT", "KILL"}, words...)...)
		require.NoError(t, killed.Err(), words)
		return killed.Int()
	}
	assert.Zero(t, filter("ID", strconv.Itoa(id), "ADDR", "127.0.0.1:1"))
	assert.Zero(t, filter("TYPE", "pubsub"))
	assert.EqualValues(t, 1, filter("ID", strconv.Itoa(id), "TYPE", "normal", "SKIPME", "no"))
	_, err = in.ReadByte()
	require.ErrorIs(t, err, io.EOF)
	err = c.Do("CLIENT", "KILL", other.LocalAddr().String()).Err()
	require.ErrorContains(t, err, "ERR No such client")

	// Its own connection ends behind the answer.
	self, in := raw(t, server)
	write(t, self, "CLIENT KILL "+self.LocalAddr().String()+"\r\nSET a 1\r\n")
	require.Equal(t, "+OK", line(t, in))
	_, err = in.ReadByte()
	require.ErrorIs(t, err, io.EOF)
	assert.Zero(t, c.Do("EXISTS", "a").Int())
}

// TestHelp shows that what an error advises is there.
func TestHelp(t *testing.T) {
	c := dial(t, start(t, nil))
	for _, name := range []string{"client", "command", "config"} {
		lines, err := c.Do(name, "help").Texts()
		require.NoError(t, err)
		assert.Contains(t, lines[0], strings.ToUpper(name)+" <subcommand> ")
		assert.Contains(t, lines, "HELP")
	}
}
