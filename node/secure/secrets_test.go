package secure_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node/secure"
)

func TestSecretsFollowTheirFile(t *testing.T) {
	path := write(t, filepath.Join(t.TempDir(), "tokens"), []byte("\uFEFFone\r\n\r\n  two words \r\n"))
	log, lines := test.NewNullLogger()
	s, err := secure.NewSecrets([]string{"literal"}, path, log)
	require.NoError(t, err)
	require.True(t, s.Required())
	allows := func(expected ...string) {
		t.Helper()
		var allowed []string
		for _, given := range []string{"", "literal", "on", "one", "one\n", "new", "old", "two words"} {
			if s.Allows(given) {
				allowed = append(allowed, given)
			}
		}
		assert.Equal(t, expected, allowed)
	}
	allows("literal", "one", "two words")
	first, err := secure.ReadSecret(path)
	require.NoError(t, err)
	assert.Equal(t, "one", first)

	write(t, path, []byte("old"))
	allows("literal", "old")
	write(t, path, []byte("new")) // It has the same size, and perhaps the same time.
	allows("literal", "new")
	write(t, path, nil)
	allows("literal", "new")
	require.NoError(t, os.Remove(path))
	allows("literal", "new")
	assert.Len(t, lines.AllEntries(), 4)
}

func TestNoSecretIsNeverAnEmptyOne(t *testing.T) {
	none, err := secure.NewSecrets(nil, "", nil)
	require.NoError(t, err)
	assert.False(t, none.Required())
	assert.True(t, none.Allows(""))
	_, err = secure.NewSecrets([]string{"a", ""}, "", nil)
	require.ErrorContains(t, err, "an empty secret")
	empty := write(t, filepath.Join(t.TempDir(), "tokens"), []byte("\n"))
	_, err = secure.NewSecrets([]string{"a"}, empty, nil)
	require.ErrorContains(t, err, "is empty")
}

func TestACommentIsNoSecret(t *testing.T) {
	path := write(t, filepath.Join(t.TempDir(), "tokens"),
		[]byte("\uFEFF# team A\r\n  #retired\r\none\r\n\uFEFF# team B\n\uFEFF\n#\nmy # 1 pass#word\n"))
	s, err := secure.NewSecrets([]string{"#literal"}, path, nil)
	require.NoError(t, err)
	for given, allowed := range map[string]bool{
		"one": true, "my # 1 pass#word": true, "#literal": true, "my": false, "": false, "#": false,
		"# team A": false, "#retired": false, "retired": false, "\uFEFF# team B": false, "\uFEFF": false,
	} {
		assert.Equal(t, allowed, s.Allows(given), "%q", given)
	}
	first, err := secure.ReadSecret(path)
	require.NoError(t, err)
	assert.Equal(t, "one", first)

	_, err = secure.NewSecrets(nil, write(t, path, []byte("# none yet\n")), nil)
	assert.ErrorContains(t, err, "has only comments, expected a secret on a line that does not begin with #")
}

func TestCommentingOutTheLastSecretRevokesIt(t *testing.T) {
	for _, literal := range [][]string{nil, {"literal"}} {
		path := write(t, filepath.Join(t.TempDir(), "tokens"), []byte("leaked\n"))
		log, logged := test.NewNullLogger()
		s, err := secure.NewSecrets(literal, path, log)
		require.NoError(t, err)
		for _, content := range []string{"#leaked\n", ""} {
			write(t, path, []byte(content))
			for _, given := range []string{"leaked", "#leaked", ""} {
				require.False(t, s.Allows(given), "%q", given)
			}
			require.True(t, s.Required())
			require.Equal(t, literal != nil, s.Allows("literal"))
		}
		require.Contains(t, logged.AllEntries()[0].Message, "revoked")
		write(t, path, []byte("#leaked\nnew\n"))
		require.True(t, s.Allows("new"))
	}
}
