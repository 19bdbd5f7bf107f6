package redact_test

import (
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/redact"
)

func TestText(t *testing.T) {
	for text, want := range map[string]string{
		"at http://ada:pw@a:1/v1: refused":   "at http://ada:xxxxx@a:1/v1: refused",
		"redis://:p@ss:w@a:1":                "redis://:xxxxx@a:1",
		"http://ada@example.org:pw@a":        "http://ada@example.org:xxxxx@a",
		"http://a:1,http://b:c@d,x://e:f@g":  "http://a:1,http://b:xxxxx@d,x://e:xxxxx@g",
		"http://ada@a:1/b@c, or --crash 1@3": "http://ada@a:1/b@c, or --crash 1@3",
	} {
		assert.Equal(t, want, redact.Text(text))
	}
}

func TestAddress(t *testing.T) {
	for address, want := range map[string]string{
		"http://ada:p/a#s s%@a:1": "http://ada:xxxxx@a:1",
		"ada:pw@a:1":              "ada:xxxxx@a:1",
		"ada:p://w@a:1":           "ada:xxxxx@a:1",
		"http://ada@a:1":          "http://ada@a:1",
		"http://a:1":              "http://a:1",
	} {
		assert.Equal(t, want, redact.Address(address))
	}
}

func FuzzNoPasswordShows(f *testing.F) {
	f.Add("p@ss:/ #,%")
	f.Fuzz(func(t *testing.T, password string) {
		const want = "http://ada:xxxxx@a:1"
		u := url.URL{Scheme: "http", User: url.UserPassword("ada", "p"+password), Host: "a:1"}
		assert.Equal(t, want, redact.Text(u.String()))
		assert.Equal(t, want, redact.Address("http://ada:"+password+"@a:1"))
	})
}

func TestIsCredential(t *testing.T) {
	for _, credential := range []string{
		"-----BEGIN PRIVATE KEY----- MC4C -----END PRIVATE KEY-----",
		"first\nsecond",
		"LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCg==",
		"MC4CAQAwBQYDK2VwBCIEIJ/DYvh6SEqVTm50DFtMDoQikTmi",
		"9f86d081884c7d659a2feaa0c55ad015\n",
	} {
		assert.True(t, redact.IsCredential(credential), credential)
	}
	for _, path := range []string{
		"", "token", "cluster.pem\n", "paxon-production-token-2024", "secrets/production/process1/token",
		"/run/Secrets/9f86d081884c7d659a2feaa0c55ad015", "./9f86d081884c7d659a2feaa0c55ad015",
		`C:\Paxon\Secrets\Process1\token`, "theTokenOfTheProductionCluster",
	} {
		assert.False(t, redact.IsCredential(path), path)
	}
}
