//go:build long

package host_test

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAStoreWithoutItsDirectoryTakesNoWritesAndGivesABackup(t *testing.T) {
	for _, engine := range []string{"registers", "ordered"} {
		t.Run(engine, func(t *testing.T) {
			t.Parallel()
			c, ctx := founders(t, "shop", engine, 1)[0], t.Context()
			c.Metrics = "127.0.0.1:0"
			p, client := serve(t, c)
			probe := func(path string) int {
				response, err := http.Get("http://" + p.Metrics().String() + path)
				if err != nil {
					return 0
				}
				defer response.Body.Close()
				return response.StatusCode
			}
			set := func() error { return client.Do("SET", "a", "1").Err() }
			require.NoError(t, set())
			require.NoError(t, os.Rename(c.Dir, c.Dir+".moved"))
			require.Eventually(t, func() bool { return strings.HasPrefix(fmt.Sprint(set()), "MISCONF") },
				time.Minute, 100*time.Millisecond)
			require.ErrorContains(t, client.Transaction([]any{"DEL", "a"}).Err(), "MISCONF")
			require.Equal(t, "1", client.Do("GET", "a").Val())
			require.Equal(t, http.StatusServiceUnavailable, probe("/healthz"))
			require.Equal(t, http.StatusOK, probe("/healthz?exclude=directory"))
			s, err := p.Backup(ctx, io.Discard)
			require.NoError(t, err)
			require.EqualValues(t, 1, s.Entries)
			require.NoError(t, os.Rename(c.Dir+".moved", c.Dir))
			require.Eventually(t, func() bool { return set() == nil }, time.Minute, 100*time.Millisecond)
		})
	}
}
