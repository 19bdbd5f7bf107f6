package served_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/harness/allocated"
	"paxon/tob"
)

// answering returns a client of a server that answers each request with a text.
func answering(t *testing.T, text string) *client.Client {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, text) // The client may have gone.
	}))
	t.Cleanup(server.Close)
	c, err := client.New(server.URL)
	require.NoError(t, err)
	t.Cleanup(c.Close)
	return c
}

func TestAnAnnouncedPayloadTakesNoMemory(t *testing.T) {
	for size, want := range map[string]string{
		"\x7f\xff\xff\xff": "a value of 2147483647 bytes", "\x03\x00\x00\x00": "unexpected EOF",
	} {
		c := answering(t, "\x95\x01\x00\xa1c\x01\xc6"+size)
		var err error
		assert.Less(t, allocated.By(func() {
			for _, err = range c.Deliveries(t.Context(), tob.Position{}, false) {
				break
			}
		}), 4<<20)
		assert.ErrorContains(t, err, want)
	}
}

func TestALongStatusIsRefused(t *testing.T) {
	c := answering(t, `{"process":1,"peers":[`+strings.Repeat("{},", 400_000)+"{}]}")
	_, err := c.Status(t.Context())
	assert.ErrorContains(t, err, "1048576 bytes or more")
	err = c.Call(t.Context(), http.MethodGet, "/own", nil, new(struct{}))
	assert.NoError(t, err, "other routes may be long")
}
