package client_test

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
)

func TestATokenFollowsNoRedirectToAnotherPort(t *testing.T) {
	var reached atomic.Bool
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		reached.Store(true)
	}))
	defer other.Close()
	asked := httptest.NewServer(http.RedirectHandler(other.URL, http.StatusTemporaryRedirect))
	defer asked.Close()
	for _, token := range []string{"secret", ""} {
		c, err := client.NewWith(asked.URL, client.Options{Token: token})
		require.NoError(t, err)
		err = c.Healthy(t.Context())
		c.Close()
		require.Equal(t, token == "", reached.Load())
		if token == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, "answered 307")
		}
	}
}
