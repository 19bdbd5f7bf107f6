package settings

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSectionsAndSecretsAreWritten(t *testing.T) {
	var s server
	lines, err := Decode("limits: {idle: 300 ms}\ntls:\n  cert: a\npassword: '#x'\napiTokens: [a, b]\n", &s)
	require.NoError(t, err)
	require.Equal(t, server{
		TLS: files{"a"}, Limits: limits{Idle: 300 * time.Millisecond},
		Password: "#x", Tokens: []string{"a", "b"},
	}, s)
	s.Limits.Window = 4
	text := written(s, lines)
	require.Contains(t, text, "tls:\n  cert: a\nlimits:\n  window: 4  # default\n  idle: 300ms\n"+
		"password: (hidden)\napiTokens: [(hidden), (hidden)]\n")
	_, err = Decode(text, &server{})
	require.ErrorContains(t, err, "password: (hidden): expected the secret")
}

// mistypedSecrets has texts with the secret hunter2 that YAML misreads or refuses.
var mistypedSecrets = []string{
	"password: #hunter2", "password: *hunter2", "password: &hunter2", "password: !hunter2",
	"password: $hunter2", "password: @hunter2", "password: [hunter2", "password: [hunter2]",
	"password: “hunter2”", `password: "hunter2`, "password: hunter2: a", "password:hunter2",
	"password hunter2", "password = hunter2", "password:\n\thunter2", "apiTokens: hunter2",
	"apiTokens:\n- a\n- @hunter2", "apiTokens:\n- #hunter2", "apiTokens: []", "password: ''",
	"id: 1\n  password: hunter2", "paths:\n  password: hunter2", "password: hunter2\npassword: hunter2",
	"password:hunter2: a", "pasword:hunter2", "pasword = hunter2",
}

func TestAMistypedSecretIsRefusedAndNotShown(t *testing.T) {
	for _, text := range mistypedSecrets {
		for _, whole := range []string{text, "name: a\n" + text + "\nfsync: no\n"} {
			if _, err := Decode(whole, &server{}); assert.Error(t, err, whole) {
				assert.NotContains(t, err.Error(), "hunter2", whole)
			}
		}
	}
}

// FuzzSecret has a secret with any signs around it on its line kept out of errors.
func FuzzSecret(f *testing.F) {
	for _, text := range mistypedSecrets {
		before, after, _ := strings.Cut(strings.TrimPrefix(text, "password"), "hunter2")
		f.Add(before, after)
	}
	f.Fuzz(func(t *testing.T, before, after string) {
		before = strings.NewReplacer("\n", "", "\r", "").Replace(before)
		after, _, _ = strings.Cut(strings.ReplaceAll(after, "\r", "\n"), "\n")
		if _, err := Decode("name: a\npassword"+before+"hunter2"+after+"\nid: 1\n", &server{}); err != nil {
			require.NotContains(t, err.Error(), "hunter2")
		}
	})
}

func TestKeysIn(t *testing.T) {
	assert.Equal(t, []string{"name", "tls"}, KeysIn(`{"Name": a, tls: {cert: b}}`))
	assert.Equal(t, []string{"name", "password"}, KeysIn("Name: [\n  a: b\npassword = c"))
}
