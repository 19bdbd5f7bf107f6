package secure_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/node/secure"
	"paxon/node/secure/credentials"
	"paxon/process"
)

func madeKeys(tb testing.TB) credentials.Dir {
	tb.Helper()
	dir := credentials.Dir(tb.TempDir())
	require.NoError(tb, dir.Make("red", []process.ID{1, 2}, 1))
	return dir
}

func saved(tb testing.TB, content string) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), "file")
	require.NoError(tb, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func TestSC6ASignatureIsBound(t *testing.T) {
	dir := madeKeys(t)
	open := func(id process.ID, cluster string) *secure.Signer {
		s, err := dir.Keys(id).Open(cluster)
		require.NoError(t, err)
		require.Equal(t, id, s.ID())
		return s
	}
	p1, client := open(1, "red"), open(process.FirstClientKey, "red")
	for _, statement := range []string{"dx", "d" + strings.Repeat("long", 1000)} {
		s := p1.Sign([]byte(statement))
		require.True(t, client.Check(1, []byte(statement), s))
		require.True(t, ed25519.Verify(client.Keys()[1], []byte("paxon\x00\x03red"+statement), s))
		require.False(t, client.Check(2, []byte(statement), s))
		require.False(t, client.Check(7, []byte(statement), s))
		require.False(t, client.Check(1, []byte(statement+"y"), s))
		require.False(t, client.Check(1, []byte(statement), s[1:]))
		require.False(t, open(2, "redd").Check(1, []byte(statement[1:]), s))
	}
	statement := make([]byte, 64)
	s := p1.Sign(statement)
	require.Zero(t, testing.AllocsPerRun(10, func() { p1.Check(1, statement, s) }))
	require.LessOrEqual(t, testing.AllocsPerRun(10, func() { p1.Sign(statement) }), 1.0)
}

func TestFilesOfPublicKeys(t *testing.T) {
	dir := madeKeys(t)
	keys, err := secure.ReadPublicKeys(dir.Public())
	require.NoError(t, err)
	one, two := keys.Line(1), keys.Line(2)
	read, err := secure.ReadPublicKeys(saved(t, "\ufeff# red\r\n\r\n p"+two+"\t# b\r\n"+one))
	require.NoError(t, err)
	require.Equal(t, []process.ID{1, 2}, read.IDs())
	require.Equal(t, keys.Fingerprint(), read.Fingerprint(), "clients do not count")

	private, err := os.ReadFile(dir.Keys(1).Private)
	require.NoError(t, err)
	for content, reason := range map[string]string{
		"# none":              "has no key",
		string(private):       "is PEM",
		one + "\n" + one:      "a second key for 1 on line 2",
		one + "\n3" + one[1:]: "the key of 1 for 3 on line 2",
		"0" + one[1:]:         `the id "0" on line 1`,
		one[:len(one)-4]:      "no Ed25519 key on line 1",
		one[2:]:               "without an id or a key",
		one + " p1":           "more than an id and a key",
	} {
		_, err := secure.ReadPublicKeys(saved(t, content))
		require.ErrorAs(t, err, new(*secure.FileError))
		require.ErrorContains(t, err, reason)
	}
}

func FuzzPublicKeys(f *testing.F) {
	f.Add("1 MCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE= # p1\n")
	f.Fuzz(func(t *testing.T, content string) {
		keys, err := secure.ReadPublicKeys(saved(t, content))
		require.Equal(t, err == nil, len(keys) > 0)
		for id := range keys {
			again, err := secure.ReadPublicKeys(saved(t, keys.Line(id)))
			require.NoError(t, err)
			require.Equal(t, keys[id], again[id])
		}
	})
}

// issuer is a certificate that signs others, with those above it.
type issuer struct {
	cert  *x509.Certificate
	key   ed25519.PrivateKey
	chain string
}

// issue makes a certificate that names some processes. The zero issuer makes a CA.
func (by issuer) issue(t *testing.T, signs bool, processes ...process.ID) issuer {
	t.Helper()
	public, key, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	c := &x509.Certificate{NotAfter: time.Now().Add(time.Hour), IsCA: signs, BasicConstraintsValid: true}
	c.Subject.CommonName = hex.EncodeToString(public[:8])
	for _, p := range processes {
		c.URIs = append(c.URIs, secure.ProcessName("red", p))
	}
	if by.cert == nil {
		by.cert, by.key = c, key
	}
	der, err := x509.CreateCertificate(rand.Reader, c, by.cert, public, by.key)
	require.NoError(t, err)
	c, err = x509.ParseCertificate(der)
	require.NoError(t, err)
	return issuer{c, key, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})) + by.chain}
}

func (by issuer) files(t *testing.T, ca issuer) secure.Files {
	t.Helper()
	der, err := x509.MarshalPKCS8PrivateKey(by.key)
	require.NoError(t, err)
	key := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})
	return secure.Files{Cert: saved(t, by.chain), Key: saved(t, string(key)), CA: saved(t, ca.chain)}
}

func TestSC5NoProcessPassesForAnother(t *testing.T) {
	ca := issuer{}.issue(t, true)
	own := ca.issue(t, true).issue(t, false, 1).files(t, ca)
	require.NoError(t, own.CheckWaryProcess("red", 1), "an intermediate CA is no process")
	for reason, posing := range map[string]issuer{
		"it names several processes":               ca.issue(t, false, 2, 3),
		"it may sign certificates":                 ca.issue(t, true, 2),
		"the process paxon://p3/red has signed it": ca.issue(t, true, 3).issue(t, false, 2),
	} {
		files := posing.files(t, ca)
		require.NoError(t, files.CheckProcess("red", 2))
		require.ErrorContains(t, files.CheckWaryProcess("red", 2), reason)

		p1 := start(t, 1, secure.WaryNetwork(link.TCP{}, own, "red", 1, nil), nil)
		p2 := start(t, 2, over(files, 2), nil)
		p1.Add(2, p2.Addr().String())
		p2.Add(1, p1.Addr().String())
		eventually(t, func() bool {
			s := p1.Stats()
			return strings.Contains(s.Refusal, reason) && strings.Contains(s.Peers[2].Problem, reason)
		})
		require.Zero(t, p1.Stats().Peers[2].Connects)
	}
}

func BenchmarkSigner(b *testing.B) {
	s, err := madeKeys(b).Keys(1).Open("red")
	require.NoError(b, err)
	statement := make([]byte, 48)
	signature := s.Sign(statement)
	b.Run("sign", func(b *testing.B) {
		for b.Loop() {
			s.Sign(statement)
		}
	})
	b.Run("check", func(b *testing.B) {
		for b.Loop() {
			s.Check(1, statement, signature)
		}
	})
}
