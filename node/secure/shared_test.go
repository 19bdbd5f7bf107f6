package secure_test

import (
	"bytes"
	"crypto/x509"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/secure"
	"paxon/node/secure/securetest"
	"paxon/process"
)

func newSecret(t *testing.T) []byte {
	t.Helper()
	content, err := secure.NewSecret()
	require.NoError(t, err)
	return content
}

func secretFile(t *testing.T, content []byte) secure.Files {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cluster.pem")
	write(t, path, content)
	return secure.Files{Secret: path}
}

// The secret is replaced in the three steps of docs/security.md. After each change a new connection is made.
func TestSC1ASecretIsRotatedUnderRunningProcesses(t *testing.T) {
	old, next := newSecret(t), newSecret(t)
	files := []secure.Files{secretFile(t, old), secretFile(t, old)}
	hosts := []*host{start(t, 1, over(files[0], 1), nil), start(t, 2, over(files[1], 2), nil)}
	connect(t, hosts[0], hosts[1])
	for _, content := range [][]byte{slices.Concat(old, next), slices.Concat(next, old), next} {
		for i, h := range hosts {
			write(t, files[i].Secret, content)
			stream, err := h.Dial(t.Context(), process.ID(2-i))
			require.NoError(t, err)
			require.NoError(t, stream.Close())
		}
	}
	require.EqualValues(t, 1, hosts[0].Stats().Peers[2].Connects)

	// It accepts the others, and signs with the old secret.
	stale := start(t, 3, over(secretFile(t, slices.Concat(old, next)), 3), nil)
	stale.Add(1, hosts[0].Addr().String())
	_, err := stale.Dial(t.Context(), 1)
	require.Error(t, err)
	eventually(t, func() bool { return hosts[0].logged("unknown authority") })
}

func TestTheCertificateOfASecretDoesNotDependOnTheClock(t *testing.T) {
	chain := secure.WatchOf(over(secretFile(t, newSecret(t)), 1)).Chain()
	own, err := x509.ParseCertificate(chain[0])
	require.NoError(t, err)
	require.Zero(t, own.NotBefore.Unix())
}

func TestAWrongSecretIsRefused(t *testing.T) {
	good, issued := newSecret(t), securetest.New(t).Process("red", 1)
	for says, content := range map[string][]byte{
		"is not PEM":                []byte("hunter2"),
		"cut off":                   good[:len(good)-40],
		`has "CERTIFICATE"`:         read(t, issued.CA),
		"may not sign certificates": slices.Concat(read(t, issued.Cert), read(t, issued.Key)),
	} {
		err := secretFile(t, content).CheckProcess("red", 1)
		require.ErrorContains(t, err, says)
		require.ErrorContains(t, err, "paxon secret")
	}
	files := secretFile(t, good)
	require.ErrorContains(t, files.CheckWaryProcess("red", 1), "lets one process pass for another")
	_, err := files.Client("localhost", nil)
	require.ErrorContains(t, err, "is only for the links")
}

// Templates and $(…) drop the last newline of a file, and some editors begin one with a byte order mark.
func TestSecretsMayBeJoinedWithoutANewline(t *testing.T) {
	old, next := bytes.TrimSpace(newSecret(t)), newSecret(t)
	for _, between := range []string{"", "\uFEFF", "\n\uFEFF"} {
		joined := slices.Concat(old, []byte(between), next)
		connect(t, start(t, 1, over(secretFile(t, joined), 1), nil),
			start(t, 2, over(secretFile(t, slices.Concat(next, old)), 2), nil))
	}
	_, err := secretFile(t, slices.Concat(old[:len(old)-40], next)).Expiry()
	require.ErrorContains(t, err, "cut off or damaged")
}

// Programs and the flags of clients name files without a configuration that could refuse them.
func TestAKeyInPlaceOfItsPathIsNotShown(t *testing.T) {
	key := string(newSecret(t))
	second := func(_ any, err error) error { return err }
	for _, err := range []error{
		second(secure.Files{Secret: key}.Client("host", nil)),
		secure.Files{Cert: key, Key: key}.Check(),
		second(secure.Files{Secret: key}.Expiry()),
		second(secure.Files{CA: key}.Client("host", nil)),
		second(secure.ReadPrivateKey(key)),
		second(secure.ReadPublicKeys(key)),
		second(secure.ReadSecret(key)),
		second(secure.NewSecrets(nil, key, nil)),
	} {
		require.ErrorContains(t, err, "not shown")
		require.NotErrorIs(t, err, fs.ErrNotExist, "no restart cures it")
		for ; err != nil; err = errors.Unwrap(err) {
			require.NotContains(t, err.Error(), "BEGIN")
		}
	}
}

// A password cannot be told from the name of a file that is still missing.
func TestAPasswordInPlaceOfItsPathIsNotShown(t *testing.T) {
	_, err := secure.ReadSecret("hunter2")
	require.ErrorIs(t, err, fs.ErrNotExist)
	for ; err != nil; err = errors.Unwrap(err) {
		require.NotContains(t, err.Error(), "hunter")
	}
	unmounted := filepath.Join(t.TempDir(), "volume", "token")
	_, err = secure.ReadSecret(unmounted)
	require.ErrorContains(t, err, unmounted)
}
