package settings

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// server has sections, times and secrets beside the fields of a sample.
type server struct {
	sample
	TLS      files    `yaml:"tls"`
	APITLS   files    `yaml:"apiTLS"`
	Limits   limits   `yaml:"limits"`
	Password string   `yaml:"password" is:"secret"`
	Tokens   []string `yaml:"apiTokens" is:"secret"`
}

type files struct {
	Cert string `yaml:"cert,omitempty"`
}

type limits struct {
	Window int           `yaml:"window" is:"positive"`
	Idle   time.Duration `yaml:"idle"`
}

func override(into *server, variables ...string) (map[string]string, []string, error) {
	return Environment{Prefix: "P_", Variables: variables, Reserved: []string{"P_NAMES"}}.Override(into)
}

func TestNamesOfVariables(t *testing.T) {
	require.Equal(t, []string{
		"P_NAME", "P_ID", "P_KEEP_BYTES", "P_FSYNC", "P_PATHS", "P_PEERS", "P_RANGE", "P_TLS_CERT",
		"P_API_TLS_CERT", "P_LIMITS_WINDOW", "P_LIMITS_IDLE", "P_PASSWORD", "P_API_TOKENS",
	}, Environment{Prefix: "P_"}.Names(reflect.TypeFor[server]()))
}

func TestVariablesOverrideKeys(t *testing.T) {
	s := server{Name: "file", ID: 3, Peers: map[uint8]string{9: "z:1"}, Paths: []string{"z"}}
	given, ignored, err := override(&s,
		"P_NAME=0123 #: a\n", "P_ID=", "P_KEEP_BYTES=1GiB", "P_FSYNC=off", "P_PATHS=a, b",
		"P_PEERS=1=a:1, 2=[::1]:2,1=a:1,", "P_RANGE=[3, 4]", "P_API_TLS_CERT=c.pem", "P_LIMITS_IDLE=1.5s",
		"P_PASSWORD= '$x, ~ \r\n", "P_API_TOKENS=t1,t2\nt3\n", "P_COLOUR=red", "HOME=/",
		"P_NAMES=reserved", "P_PORT=tcp://10.0.0.1:1", "P_TLS_SERVICE_HOST=10.0.0.1",
		"P_TLS_SERVICE_PORT_API=1", "P_PEERS_PORT_7101_TCP_ADDR=10.0.0.1")
	require.NoError(t, err)
	assert.Equal(t, server{
		Name: "0123 #: a", ID: 3, Size: 1 << 30, Fsync: new(false), Paths: []string{"a", "b"},
		Peers: map[uint8]string{1: "a:1", 2: "[::1]:2"}, Range: pair{3, 4},
		APITLS: files{"c.pem"}, Limits: limits{Idle: 1500 * time.Millisecond},
		Password: " '$x, ~ ", Tokens: []string{"t1", "t2", "t3"},
	}, s)
	assert.Equal(t, []string{"P_COLOUR"}, ignored)
	assert.Equal(t, "P_API_TLS_CERT", given["apiTLS: cert"])
	assert.NotContains(t, given, "id")
}

func TestMistakesInVariables(t *testing.T) {
	for variable, says := range map[string]string{
		"P_ID=paxon-1":        `P_ID: "paxon-1": expected a whole number`,
		"P_PEERS=a:1,b:1":     `P_PEERS: "a:1": expected pairs of an id and a value`,
		"P_PEERS=x=a:1":       `P_PEERS: "x": expected a whole number`,
		"P_PEERS=1=a:1,1=b:1": `P_PEERS: "1=b:1": expected each id once`,
		`P_NAME="a"`:          "expected no quotes",
		"P_NAME=$(POD).a":     "nothing has replaced",
		"P_PATHS=~/a":         "nothing has replaced",
		"P_RANGE=3,4":         `P_RANGE: "3,4": expected two numbers`,
		"P_LIMITS_IDLE=300":   "expected a time above 0 with its unit",
		"P_LIMITS_WINDOW=0":   "P_LIMITS_WINDOW: 0: expected at least 1",
		"P_PASSWORD=":         "P_PASSWORD: empty",
		"P_API_TOKENS=,":      "P_API_TOKENS: empty",
		"P_KEEPBYTES=1":       "P_KEEPBYTES: an unknown variable: expected P_KEEP_BYTES",
		"P_API_TOKEN=a":       "expected P_API_TOKENS",
		"P_pasword=a":         "expected P_PASSWORD",
		"P_WINDOW=1":          "expected P_LIMITS_WINDOW",
		"P_TLS_CERT_FILE=a":   "expected P_TLS_CERT",
		"P_LIMITS=1":          "expected P_LIMITS_WINDOW or P_LIMITS_IDLE",
	} {
		_, _, err := override(&server{}, variable)
		assert.ErrorContains(t, err, says, variable)
	}
}

func TestChanged(t *testing.T) {
	a := server{Peers: map[uint8]string{1: "a"}, Internal: "a", Password: "a"}
	b := server{Peers: map[uint8]string{1: "b"}, Password: "b", Limits: limits{Window: 1}}
	assert.Equal(t, []string{"peers", "limits: window", "password"}, Changed(a, b))
	assert.Empty(t, Changed(a, a))
}

// FuzzOverride has any variable read without a panic. A value that is accepted can be written as a file, and
// is read from there as the same.
func FuzzOverride(f *testing.F) {
	names := Environment{Prefix: "P_"}.Names(reflect.TypeFor[server]())
	values := []string{"a", "1", "1GB", "no", "[a, 'b']", "1=a,2=b", "[1, 2]", "c", "d", "4", "1s"}
	for i, value := range values {
		f.Add(uint8(i), value)
	}
	f.Fuzz(func(t *testing.T, which uint8, value string) {
		_, _, _ = override(&server{}, "P_"+value) // Any error will do.
		var s, again server
		if _, _, err := override(&s, names[int(which)%len(names)]+"="+value); err != nil {
			return
		}
		s.Password, s.Tokens = "", nil
		text := written(s, nil)
		if _, err := Decode(text, &again); strings.ToValidUTF8(value, "") == value {
			require.NoError(t, err, text)
			require.Equal(t, text, written(again, nil))
		}
	})
}
