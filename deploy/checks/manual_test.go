//go:build containers

package checks

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// quoted returns a block of a page, from the indented line that begins with some words.
func quoted(t *testing.T, page, begins string) string {
	t.Helper()
	block := regexp.MustCompile(`(?m)^ {4,}` + regexp.QuoteMeta(begins) + `.*\n( {4}.*\n)*`)
	text := block.FindString(read(t, "../../docs/"+page))
	require.NotEmpty(t, text, "%s has no %q", page, begins)
	return regexp.MustCompile(`(?m)^ {4}`).ReplaceAllString(text, "")
}

// typed returns the words of a command line of a page, without its comment.
func typed(t *testing.T, page, begins string) []string {
	t.Helper()
	line, _, _ := strings.Cut(quoted(t, page, begins), "\n")
	line, _, _ = strings.Cut(line, " # ")
	return strings.Fields(line)
}

// machines are plain machines of an operator, whose working directory is the root.
type machines struct{ *cluster }

const secretPath = "/etc/paxon/cluster.pem"

func (m machines) prepare(t *testing.T, id int, config, secret string) *container {
	t.Helper()
	c := m.container(t, id)
	c.user, c.environment = syscall.Credential{}, map[string]string{"PAXON_DIR": "", "PAXON_LISTEN": ""}
	c.args = typed(t, "operations.md", "paxon node --config")[1:]
	c.put(t, "node.yaml", config)
	c.put(t, secretPath, secret)
	return c
}

// deliver waits until some machines have a message.
func (m machines) deliver(t *testing.T, text string, ids ...int) {
	t.Helper()
	for _, id := range ids {
		m.expect(t, text, func() (string, error) {
			return m.container(t, id).exec(t, nil, "paxon", "tail", "--no-follow")
		})
	}
}

func (m machines) send(t *testing.T, text string, ids ...int) {
	t.Helper()
	m.await(t, ids...)
	m.paxon(t, ids[0], "send", text)
	m.deliver(t, text, ids...)
}

// followTheManual runs the first cluster of operations.md, with a rotation, a restore and a join.
func followTheManual(t *testing.T, i *image) {
	t.Helper()
	m := machines{&cluster{newNetwork(t, i, address), compose{}, false, map[int]*container{}}}
	first := quoted(t, "operations.md", "cluster: demo")
	of := func(id int) string { return strings.Replace(first, "process: 1", fmt.Sprint("process: ", id), 1) }
	one := m.prepare(t, 1, "", "")
	m.paxon(t, 1, typed(t, "operations.md", "paxon secret")[1:]...)
	secret := read(t, one.root+"/cluster.pem")
	for id := 1; id <= 3; id++ {
		m.prepare(t, id, of(id), secret)
		m.paxon(t, id, typed(t, "operations.md", "paxon check --config")[1:]...)
	}
	one.start(t)
	m.container(t, 2).start(t)
	m.keepOut(t, strings.Replace(of(3), address(3), address(9), 1))
	m.container(t, 3).start(t)
	m.found(t, typed(t, "operations.md", "paxon init"))
	m.send(t, "first", 1, 2, 3)

	m.rotate(t)
	m.restore(t, of)
	m.deliver(t, "first", 1, 2, 3)
	m.join(t)
}

// keepOut starts a neighbour as the founder that is late, with a secret of its own.
func (m machines) keepOut(t *testing.T, config string) {
	t.Helper()
	neighbour := m.prepare(t, 9, config, m.container(t, 9).newSecret(t))
	log, err := os.Create(neighbour.root + "/log")
	require.NoError(t, err)
	defer log.Close()
	neighbour.process = neighbour.command(t, neighbour.line())
	neighbour.process.Stderr = log
	require.NoError(t, neighbour.do(neighbour.process.Start))
	m.expect(t, "certificate", func() (string, error) { return read(t, log.Name()), nil })
	_, err = neighbour.exec(t, nil, "paxon", "status", "--ready")
	require.Error(t, err)
	_, err = m.get(t, 1, 7201, "/v1/backup", "")
	require.ErrorIs(t, err, syscall.ECONNREFUSED)
}

// rotate begins late at machine 3. Process 1 restarts meanwhile, so that the mixed files make new
// connections.
func (m machines) rotate(t *testing.T) {
	t.Helper()
	next, line := m.container(t, 1).newSecret(t), typed(t, "security.md", "paxon secret --rotate")
	ended := make(chan error, 3)
	begin := func(c *container) {
		c.put(t, "new.pem", next)
		go func() {
			_, err := c.exec(t, nil, line...)
			ended <- err
		}()
	}
	begin(m.container(t, 1))
	begin(m.container(t, 2))
	m.expect(t, "p1, p2: signing with", func() (string, error) {
		return m.container(t, 3).exec(t, nil, "paxon", "status")
	})
	m.container(t, 1).stop(t)
	m.container(t, 1).start(t)
	m.send(t, "step 0", 1, 2, 3)
	begin(m.container(t, 3))
	for range cap(ended) {
		require.NoError(t, <-ended)
	}
	m.container(t, 2).stop(t)
	m.container(t, 2).start(t)
	m.send(t, "step 1", 2, 1, 3)
	require.Equal(t, next, read(t, m.container(t, 3).root+secretPath))
	left, err := m.container(t, 9).exec(t, nil, "paxon", "tail", "--no-follow")
	require.NotContains(t, fmt.Sprint(left, err), "step 0", "the neighbour has run all the time")
	m.container(t, 9).stop(t)
}

// restore keeps the secret. Machine 1 gets an API for other machines.
func (m machines) restore(t *testing.T, config func(id int) string) {
	t.Helper()
	file := m.paxon(t, 1, "backup", "-")
	m.container(t, 1).put(t, "demo.backup", file)
	described := m.paxon(t, 1, "backup", "--verify", "demo.backup")
	name := regexp.MustCompile(`\w+-restored-\w+`).FindString(described)
	for id := 1; id <= 3; id++ {
		c := m.container(t, id)
		c.stop(t)
		require.NoError(t, os.Rename(c.root+"/var/lib/paxon", c.root+"/var/lib/old"))
		text := strings.Replace(config(id), "demo", name, 1)
		if id == 1 {
			outer := quoted(t, "security.md", "api: 10.0.0.1")
			text = strings.Replace(text, "api: 127.0.0.1:7201\n", outer, 1)
			c.put(t, "/etc/paxon/token", token)
			c.environment["PAXON_TO"], c.environment["PAXON_TOKEN"] = "http://10.0.0.1:7201", token
		}
		c.put(t, "node.yaml", text)
		c.put(t, "last.backup", file)
		m.paxon(t, id, typed(t, "recovery.md", "paxon restore --config node.yaml")[1:]...)
	}
	for id := 1; id <= 3; id++ {
		m.container(t, id).start(t)
	}
}

// join first tries with the token alone, which must use up no number.
func (m machines) join(t *testing.T) {
	t.Helper()
	_, err := m.get(t, 1, 7201, "/v1/backup", "")
	require.ErrorContains(t, err, "401")
	c := m.prepare(t, 4, quoted(t, "members.md", "dir: /var/lib/paxon"), m.container(t, 4).newSecret(t))
	c.put(t, "/etc/paxon/token", token)
	c.args = typed(t, "members.md", "paxon node --config node.yaml --join")[1:]
	_, err = c.exec(t, nil, c.line()...)
	require.ErrorContains(t, err, "a copy of the file that the members have")
	c.put(t, secretPath, read(t, m.container(t, 1).root+secretPath))
	c.start(t)
	m.send(t, "last", 4, 1, 2, 3)
	m.deliver(t, "first", 4)
	require.Regexp(t, `\b4 .*10\.0\.0\.4:7101`, m.paxon(t, 2, "members", "list"))
}
