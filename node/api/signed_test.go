package api

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/node/secure"
)

// The signature is made as docs/api.md tells programs in other languages.
func TestSignedBroadcasts(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Variant: "byzantine+fall"})
	key, err := secure.ReadPrivateKey(c.Keys(1000).Private)
	require.NoError(t, err)
	sum := sha256.Sum256([]byte("\x98\xcd\x03\xe8\x00\x07\x01\x01\x01\xc4\x07\xc4\x05hello"))
	cluster := c.Node(1).Config().Cluster
	text := "paxon\x00" + string(rune(len(cluster))) + cluster + "request " + string(sum[:])
	signature := base64.StdEncoding.EncodeToString(ed25519.Sign(key, []byte(text)))

	for _, r := range []struct {
		body, client, sequence, signature string
		code                              int
		answer                            string
	}{
		{"hallo", "p1000.0.7.1", "1", signature, http.StatusForbidden, `"outcome":"not delivered"`},
		{"hello", "p1001.0.7.1", "1", signature, http.StatusForbidden, `"unsigned"`},
		{"hello", "p1000.0.7.1", "1", "", http.StatusForbidden, `"unsigned"`},
		{"hello", "p1000.0.7.1", "1", "?", http.StatusBadRequest, "in base64"},
		{"hello", "", "", signature, http.StatusBadRequest, "Paxon-Signature alone"},
		{"hello", "p1000.0.7.1", "1", signature, http.StatusOK, `"offset":0`},
	} {
		w := do(c.Node(2), http.MethodPost, broadcastPath+"?timeout=1m", r.body,
			clientHeader, r.client, sequenceHeader, r.sequence, signatureHeader, r.signature)
		require.Equal(t, r.code, w.Code, w.Body)
		require.Contains(t, w.Body.String(), r.answer)
	}
}
