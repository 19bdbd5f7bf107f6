package api

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

// A renewal brings certificates for the links and the API, but no keys. The file of tokens is emptied.
func TestMetricsTellOfTheFilesInUse(t *testing.T) {
	ca := securetest.New(t)
	own, end := ca.Process("test", 1), ca.Until
	var links secure.Files
	tokens := filepath.Join(t.TempDir(), "tokens")
	require.NoError(t, os.WriteFile(tokens, []byte("secret"), 0o600))
	h := newAPI(openWith(t, func(c *node.Config) {
		links = ca.Process(c.Cluster, 1)
		c.TLS, c.APITLS, c.APITokenFile = links, own, tokens
	}))
	shows := func(end time.Time, refused int) {
		t.Helper()
		require.Eventually(t, func() bool { // A status does not wait long for the disk.
			s, err := h.monitor.Status(t.Context())
			return err == nil && strings.Count(s.Warnings()["files"], "cannot use the files") == 3*refused
		}, time.Minute, time.Millisecond)
		w := httptest.NewRecorder()
		h.monitor.Handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
		for _, key := range []string{"tls", "apiTLS", "apiTokenFile"} {
			labels := fmt.Sprintf(`{key=%q,process="p1"}`, key)
			require.Contains(t, w.Body.String(), fmt.Sprintf("paxon_files_refused%s %d\n", labels, refused))
			if key != "apiTokenFile" {
				require.Contains(t, w.Body.String(),
					fmt.Sprintf("expiry_timestamp_seconds%s %g\n", labels, float64(end.Unix())))
			}
		}
	}
	shows(end, 0)

	ca.Until = end.Add(100 * time.Hour)
	cluster := h.node.Config().Cluster
	nextLinks, nextOwn := ca.Process(cluster, 1), ca.Process(cluster, 1)
	require.NoError(t, errors.Join(os.Rename(nextLinks.Cert, links.Cert), os.Rename(nextOwn.Cert, own.Cert),
		os.Truncate(tokens, 0)))
	shows(end, 1)

	require.NoError(t, errors.Join(os.Rename(nextLinks.Key, links.Key), os.Rename(nextOwn.Key, own.Key),
		os.WriteFile(tokens, []byte("next"), 0o600)))
	shows(ca.Until, 0)
}
