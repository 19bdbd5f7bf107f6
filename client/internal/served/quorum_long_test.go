//go:build long

package served_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/process"
	"paxon/tob"
)

func TestOneLiarNeitherFoolsNorStallsAQuorum(t *testing.T) {
	b := startByzantine(t)
	var sent []client.Delivery
	for name, lie := range map[string]http.HandlerFunc{
		"silent": silent, "endless": endless,
		"invents the future": inventing(1<<60, 1<<40, -1), "invents the past": inventing(0, 1, -1),
		"ends at once": inventing(0, 1, 0),
		"forgets":      refusing(http.StatusConflict, "forgotten"),
		"truncates":    refusing(http.StatusGone, "truncated"),
		"redirects": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, b.clients[1].BaseURL()+"/v1/deliveries?from=2/0", http.StatusFound)
		},
	} {
		t.Run(name, func(t *testing.T) {
			b.handlers[0].Store(&lie)
			q := b.quorum(t, b.Signer(process.FirstClientKey))
			cluster, err := q.Cluster(t.Context())
			require.NoError(t, err)
			require.Equal(t, b.Node(2).Config().Cluster, cluster)

			c, err := q.NewClient(t.Context())
			require.NoError(t, err)
			if len(sent) > 0 {
				require.Greater(t, c.Born, sent[len(sent)-1].Position.Instance)
			}
			for sequence := range uint64(2) {
				m := tob.Broadcast{Client: c, Sequence: sequence + 1, Payload: []byte(name)}
				at, err := q.BroadcastAs(t.Context(), m)
				require.NoError(t, err)
				again, err := q.BroadcastAs(t.Context(), m)
				require.NoError(t, err)
				require.Equal(t, at, again)
				sent = append(sent, client.Delivery{Position: at, Broadcast: m})
				b.AwaitDelivered(at)
			}
			require.Equal(t, sent, collect(t, q, tob.Position{}))
			require.Equal(t, sent[1:], collect(t, q, sent[1].Position))
		})
	}
}
