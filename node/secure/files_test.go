package secure_test

import (
	"bytes"
	"encoding/pem"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

func TestCheckSaysWhatIsWrong(t *testing.T) {
	ca := securetest.New(t)
	good, other, client := ca.Process("red", 1), ca.Process("red", 2), ca.Client()
	ca.Until = time.Now().Add(-time.Minute)
	expired := ca.Process("red", 1)
	saved := func(content []byte) string { return write(t, filepath.Join(t.TempDir(), "file"), content) }
	_, expiredCA, err := secure.NewAuthority("old", ca.Until)
	require.NoError(t, err)
	block, _ := pem.Decode(read(t, good.Cert))
	as := func(kind string) string {
		return saved(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: []byte{1}}))
	}
	for _, c := range []struct{ cert, key, ca, blamed, reason string }{
		{"", good.Key, good.CA, "cert", "no file"},
		{good.Cert, "", good.CA, "key", "no file"},
		{good.Cert, good.Key, "", "ca", "no file"},
		{good.Cert + "x", good.Key, good.CA, "cert", "cannot be read (no such file"},
		{good.Cert, t.TempDir(), good.CA, "key", "is a directory"},
		{good.Cert, other.Key, good.CA, "key", "does not match the certificate"},
		{good.Key, good.Cert, good.CA, "cert", `has "PRIVATE KEY"`},
		{saved(block.Bytes), good.Key, good.CA, "cert", "convert DER"},
		{as("CERTIFICATE"), good.Key, good.CA, "cert", "damaged certificate"},
		{good.Cert, as("ENCRYPTED PRIVATE KEY"), good.CA, "key", "encrypted key"},
		{good.Cert, good.Key, saved(nil), "ca", "is not PEM"},
		{good.Cert, good.Key, saved(bytes.Repeat([]byte("\n"), 1<<20+1)), "ca", "more than 1 MiB"},
		{good.Cert, good.Key, saved(append(read(t, good.CA), read(t, good.CA)[:99]...)), "ca", "cut off"},
		{good.Cert, good.Key, expired.Cert, "ca", "expired at"},
		{good.Cert, good.Key, saved(expiredCA.Cert), "ca", "make a new CA"},
		{expired.Cert, expired.Key, good.CA, "cert", "expired at"},
		{other.Cert, other.Key, good.CA, "cert", "names paxon://p2/red, expected"},
		{client.Cert, client.Key, good.CA, "cert", "names no process"},
		{good.Cert, good.Key, securetest.New(t).Client().CA, "cert", "unknown authority"},
	} {
		var bad *secure.FileError
		files := secure.Files{Cert: c.cert, Key: c.key, CA: c.ca}
		require.ErrorAs(t, files.CheckProcess("red", 1), &bad, c.reason)
		assert.Equal(t, c.blamed, bad.Key, c.reason)
		assert.ErrorContains(t, bad, c.reason)
	}
	assert.NoError(t, good.CheckProcess("red", 1))
	assert.Error(t, good.CheckProcess("Red", 1))
	assert.NoError(t, secure.Files{Cert: other.Cert, Key: other.Key}.Check())
	assert.Error(t, secure.Files{CA: good.CA}.Check())
}

func TestFilesAsWindowsSavesThem(t *testing.T) {
	files := securetest.New(t).Process("red", 1)
	both := bytes.ReplaceAll(append(read(t, files.Key), read(t, files.Cert)...), []byte("\n"), []byte("\r\n"))
	files.Key = write(t, files.Cert, append([]byte("\uFEFF"), both...))
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(read(t, files.CA))
	require.NoError(t, err)
	write(t, files.CA, wide)
	require.NoError(t, files.CheckProcess("red", 1))
}

func TestExpiryIsThatOfTheCertificateOrOfTheLastCA(t *testing.T) {
	ca := securetest.New(t)
	now := time.Now().Truncate(time.Second)
	until := func(d time.Duration) []byte {
		ca.Until = now.Add(d)
		return read(t, ca.Client().Cert)
	}
	files := ca.Client()
	write(t, files.CA, append(until(-time.Minute), until(2*time.Hour)...))
	for cert, expected := range map[time.Duration]time.Duration{
		-time.Second: -time.Second, time.Hour: time.Hour, 3 * time.Hour: 2 * time.Hour,
	} {
		write(t, files.Cert, until(cert))
		expiry, err := files.Expiry()
		require.NoError(t, err)
		assert.Equal(t, expected, expiry.Sub(now))
	}
}

// FuzzFiles puts the same bytes in the place of each file.
func FuzzFiles(f *testing.F) {
	good := securetest.New(f).Process("red", 1)
	for _, path := range []string{good.Cert, good.Key, good.CA} {
		content, err := os.ReadFile(path)
		require.NoError(f, err)
		f.Add(content)
	}
	path := filepath.Join(f.TempDir(), "file")
	f.Fuzz(func(t *testing.T, content []byte) {
		write(t, path, content)
		_, err := secure.NewSecrets(nil, path, nil)
		for _, err := range []error{
			err,
			secure.Files{Cert: path, Key: good.Key, CA: good.CA}.CheckProcess("red", 1),
			secure.Files{Cert: good.Cert, Key: path, CA: path}.CheckProcess("red", 1),
			secure.Files{Cert: good.Cert, Key: good.Key, CA: path}.Check(),
		} {
			if err != nil {
				require.IsType(t, &secure.FileError{}, err)
			}
		}
	})
}
