package api

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node/metrics"
	"paxon/node/nodetest"
)

func TestAStrangerLearnsNothingOfThePeersAndCausesNoPacket(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.AwaitDelivered(c.Broadcast(1, []byte("a")))
		h := NewMonitor(metrics.OfNode(c.Node(1)), Access{PublicReads: true, Tokens: []string{"right"}})
		get := func(token, query string) (answer *httptest.ResponseRecorder, packets uint64) {
			synctest.Wait()
			before := c.Node(1).Vitals().Links.Peers[2].PacketsSent
			answer = httptest.NewRecorder()
			r := httptest.NewRequest(http.MethodGet, "/v1/status"+query, http.NoBody)
			r.Header.Set("Authorization", "Bearer "+token)
			h.ServeHTTP(answer, r)
			synctest.Wait()
			return answer, c.Node(1).Vitals().Links.Peers[2].PacketsSent - before
		}

		answer, packets := get("wrong", "?others=1s")
		require.Equal(t, http.StatusOK, answer.Code)
		require.NotRegexp(t, `"others"|"settings"|"tls"`, answer.Body.String())
		require.Zero(t, packets)

		answer, packets = get("right", "")
		require.Contains(t, answer.Body.String(), `"settings"`)
		require.Zero(t, packets, "nobody has asked for the peers")

		answer, packets = get("right", "?others=1s")
		require.Regexp(t, `"others":\{"2":\{"process":2,.*"3":\{"process":3,`, answer.Body.String())
		require.EqualValues(t, 1, packets)

		answer, _ = get("right", "?others=yes")
		require.Equal(t, http.StatusBadRequest, answer.Code)
	})
}
