package redact_test

import (
	"net/url"
	"os"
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

func TestIsPath(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	assert.NoError(t, os.Mkdir("certs", 0o700))
	for _, path := range []string{"certs", "certs/p1.key", "./token", "../token", dir + "/unmounted/token"} {
		assert.True(t, redact.IsPath(path), path)
	}
	for _, credential := range []string{"hunter2", "/hunter2", "hun/ter2", "/9f86/d081", "certs2", "a\nb"} {
		assert.False(t, redact.IsPath(credential), credential)
	}
}
