package api

import (
	"net/http"
	"net/url"
	"strings"
)

// clusterHeader has the name of a cluster, percent-encoded: in an answer that of the process, and in a
// request the one that the client expects. A restored cluster has another name.
const clusterHeader = "Paxon-Cluster"

// named returns a handler that tells the name of the cluster, and passes only requests for it to next. The
// probes tell no name, because they need no credentials. Nor does the refusal of a stranger.
func (h *handler) named(next http.Handler) http.Handler {
	name := h.monitor.Cluster()
	encoded := url.PathEscape(name)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/v1/") {
			w.Header().Set(clusterHeader, encoded)
			if err := otherCluster(r.Header.Get(clusterHeader), name); err != nil {
				w.Header().Set("Connection", "close") // The body of a stream may have no end.
				refuse(w, r, err)
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

// otherCluster returns an error unless a header is empty or has a name, encoded or not.
func otherCluster(header, name string) error {
	expected, err := url.PathUnescape(header)
	if err != nil {
		expected = header
	}
	if header == "" || header == name || expected == name {
		return nil
	}
	return refusal(http.StatusPreconditionFailed, "other cluster",
		"this is the cluster %q, expected %.300q: check the address; after a restore, "+
			"positions and clients of the old cluster may not hold", name, expected)
}
