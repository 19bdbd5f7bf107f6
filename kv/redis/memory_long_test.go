//go:build long

package redis

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv/kvtest"
)

// TestSlowClients shows KR9. Each kind would hold 20 MiB or more without it.
func TestSlowClients(t *testing.T) {
	const clients = 80
	long, cut := strings.Repeat("x", mib/2), func(s string) string { return s[:len(s)-3] }
	queued := "MULTI\r\n" + strings.Repeat("SET k "+long[:500]+"\r\n", 600)
	for name, slow := range map[string]struct {
		sends string
		reads bool
	}{
		"argument":  {sends: cut(encoded("SET", "k", long))},
		"arguments": {sends: cut(encoded(numbered(1900, "%0200d", "DEL")...))},
		"inline":    {sends: "EXISTS " + strings.Repeat("k ", 30_000) + "\r\n" + long[:60_000], reads: true},
		"multi":     {sends: queued, reads: true},
		"watch":     {sends: encoded(numbered(1000, "%0300d", "WATCH")...), reads: true},
		"name":      {sends: encoded("CLIENT", "SETNAME", long), reads: true},
		"idle":      {sends: encoded("SET", "long", long) + "GET long\r\n", reads: true},
		"get":       {sends: strings.Repeat("GET long\r\n", 1000)},
		"pipeline":  {sends: strings.Repeat("PING\r\n", 100_000)},
		"mget":      {sends: encoded(numbered(1000, "%0300d", "MGET", "long")...)},
		"hgetall":   {sends: "HGETALL hash\r\n"},
		"zrange":    {sends: "ZRANGE set 0 -1 WITHSCORES\r\n"},
		"keys":      {sends: "KEYS *\r\n"},
		"exec":      {sends: "MULTI\r\nGET long\r\nGET long\r\nEXEC\r\n"},
	} {
		t.Run(name, func(t *testing.T) {
			tight(t, kvtest.NewTransactional(), func(t *testing.T, s *Server) {
				t.Helper()
				healthy := connect(t, s)
				require.Equal(t, "+OK", healthy.ask("SET", "long", long))
				require.Equal(t, "+OK", healthy.ask(numbered(900, "%0300d v", "MSET")...))
				require.Equal(t, ":900", healthy.ask(numbered(900, "%0300d v", "HSET", "hash")...))
				require.Equal(t, ":900", healthy.ask(numbered(900, "1 %0300d", "ZADD", "set")...))
				sends := []byte(slow.sends)
				before, all := heap(), free(s)
				for range clients {
					p := connect(t, s)
					if p.send(sends); slow.reads {
						go func() { _, _ = io.Copy(io.Discard, p) }()
					}
				}
				for range 3 {
					synctest.Wait()
					assert.Less(t, heap()-before, all+clients*48<<10)
					began := time.Now()
					assert.Equal(t, "+OK", healthy.ask("SET", "short", long[:8<<10]))
					assert.Equal(t, "$8192", healthy.ask("GET", "short"))
					assert.Equal(t, began, time.Now(), "a short command does not wait")
					<-time.After(time.Second)
				}
				// Slow clients may still wait for one pool, and hold a part of the other one meanwhile.
				assert.Contains(t, []string{"+OK", "-" + errBusy.Error()}, healthy.ask("SET", "long", long))
				<-time.After(time.Minute)
				assert.Equal(t, "+OK", healthy.ask("SET", "long", long), "holders give way")
				assert.Equal(t, "$524288", healthy.ask("GET", "long"))
				assert.Less(t, heap()-before, all+s.connected()*32<<10)
			})
		})
	}
}
