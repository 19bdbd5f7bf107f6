package redis_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestCompare shows the commands that Redis 8.4 and Valkey 9 have for locks, and Paxon's own. They are
// not in testdata, because redis-server 7.0 does not have them.
func TestCompare(t *testing.T) {
	c := dial(t, start(t, nil))
	for _, step := range []struct {
		want string
		args []any
	}{
		{"OK", []any{"SET", "lock", "me", "NX", "PX", 60000}},
		{"0", []any{"DELIFEQ", "lock", "you"}},
		{"0", []any{"DELEX", "lock", "IFEQ", "you"}},
		{"0", []any{"DELEX", "lock", "IFNE", "me"}},
		{"<nil>", []any{"SET", "lock", "me", "IFEQ", "you", "PX", 90000}},
		{"me", []any{"SET", "lock", "you", "IFEQ", "you", "GET"}},
		{"OK", []any{"SET", "lock", "me", "ifeq", "me", "EX", 90}},
		{"90", []any{"TTL", "lock"}},
		{"1", []any{"DELIFEQ", "lock", "me"}},
		{"0", []any{"DELIFEQ", "lock", "me"}},
		{"0", []any{"DELEX", "lock"}},
		{"0", []any{"DELEX", "lock", "IFNE", "me"}},
		{"<nil>", []any{"SET", "lock", "me", "IFEQ", ""}},
		{"OK", []any{"SET", "lock", "me", "IFNE", "you"}},
		{"1", []any{"DELEX", "lock", "IFEQ", "me"}},
		{"<nil>", []any{"DIGEST", "lock"}},
		{"OK", []any{"SET", "lock", ""}},
		{"2d06800538d394c2", []any{"DIGEST", "lock"}}, // XXH3 of nothing, as its specification says.
		{"0", []any{"DELEX", "lock", "IFDNE", "2D06800538D394C2"}},
		{"1", []any{"DELEX", "lock", "IFDEQ", "2d06800538d394c2"}},
		{"ERR a digest is 16 hexadecimal digits, as DIGEST answers", []any{"DELEX", "lock", "IFDEQ", "x"}},
		{"ERR syntax error", []any{"DELEX", "lock", "IFEQ"}},
		{"ERR syntax error", []any{"DELEX", "lock", "FOO", "x"}},
		{"ERR syntax error", []any{"DELEX", "lock", "IFEQ", "x", "IFEQ", "x"}},
		{"ERR syntax error", []any{"SET", "lock", "me", "NX", "IFEQ", "x"}},
		{"ERR syntax error", []any{"SET", "lock", "me", "IFEQ", "x", "XX"}},

		{"1", []any{"PAXON.CAS", "a", 0, "x", "EX", 100}},
		{"100", []any{"TTL", "a"}},
		{"2", []any{"PAXON.CAS", "a", 1, "y", "KEEPTTL"}},
		{"100", []any{"TTL", "a"}},
		{"ERR syntax error", []any{"PAXON.CAS", "a", 2, "y", "NX"}},
		{"ERR invalid expire time in 'paxon.cas' command", []any{"PAXON.CAS", "a", 2, "y", "PX", 0}},
		{"0", []any{"PAXON.DEL", "a", 1}},
		{"1", []any{"PAXON.DEL", "a", 2}},
		{"0", []any{"PAXON.DEL", "a", 0}},
		{"ERR version is not an integer or out of range", []any{"PAXON.DEL", "a", "x"}},
	} {
		assert.Equal(t, step.want, printed(c.Do(step.args...)), step.args)
	}
}
