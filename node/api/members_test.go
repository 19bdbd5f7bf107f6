package api_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
)

func TestMembersThroughTheClient(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Spares: 1})
	server := httptest.NewServer(api.New(c.Node(2)))
	defer server.Close()
	at, err := client.New(server.URL)
	require.NoError(t, err)
	defer at.Close()

	now, err := at.Members(t.Context())
	require.NoError(t, err)
	require.Len(t, now.Processes, 3)
	require.Equal(t, client.Limits{Window: 16, ClientIdle: 1 << 20, Clients: 1 << 16}, now.Limits)

	c.Start(4)
	now, err = at.Edit(t.Context(), client.Edit{ // It removes the process that answers.
		Learn: []process.ID{4}, Remove: []process.ID{2},
		Addresses: map[process.ID]string{4: nodetest.Address(4)},
		Limits:    client.Limits{Window: 4},
	})
	require.NoError(t, err)
	var roles []string
	for _, p := range now.Processes {
		roles = append(roles, p.Address+" "+p.Role)
	}
	require.Equal(t, []string{"p1:1 member", "p3:1 member", "p4:1 learner"}, roles)
	require.Equal(t, []process.ID{2}, now.Retired)
	require.EqualValues(t, 4, now.Limits.Window)
}

func TestEditsThatFail(t *testing.T) {
	handler := api.New(nodetest.New(t, nodetest.Config{Spares: 1}).Node(1))
	for _, test := range []struct {
		query, body string
		code        int
		words       string
	}{
		{"", ``, http.StatusBadRequest, "expected JSON with any of add"},
		{"", `{}`, http.StatusBadRequest, "it changes nothing"},
		{"", `{"ad":[4]}`, http.StatusBadRequest, `unknown field \"ad\"`},
		{"", `{"remove":[3]}{}`, http.StatusBadRequest, "more follows the object"},
		{"?timeout=0", `{"remove":[3]}`, http.StatusBadRequest, "expected one timeout above 0"},
		{"", `{"add":[4]}`, http.StatusConflict, `"members: 4: no address: expected its host:port"`},
		{"", `{"remove":[9]}`, http.StatusConflict, `"status":"rejected"`},
		{"?timeout=1ms", `{"add":[4],"addresses":{"4":"p4:1"}}`, http.StatusGatewayTimeout, `"unfinished"`},
	} {
		w := httptest.NewRecorder()
		body := strings.NewReader(test.body)
		handler.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/v1/members"+test.query, body))
		require.Equal(t, test.code, w.Code, w.Body)
		require.Contains(t, w.Body.String(), test.words)
	}
}
