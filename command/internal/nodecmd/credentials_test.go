package nodecmd

import (
	"encoding/base64"
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/curable"
	"paxon/internal/settings"
	"paxon/kv/host"
	"paxon/node"
	"paxon/node/secure"
)

var namesACredential = regexp.MustCompile(`(?i)(file|cert|\bkey|\bca|secret|private|public)$`)

// credentialKeys returns each key that names the file of a credential, such as "tls: key".
func credentialKeys(of reflect.Type, outer string) (all []string) {
	for f := range of.Fields() {
		key, _, _ := strings.Cut(f.Tag.Get("yaml"), ",")
		switch {
		case key == "" || key == "-":
		case f.Type.Kind() == reflect.Struct:
			all = append(all, credentialKeys(f.Type, outer+key+": ")...)
		case namesACredential.MatchString(key):
			all = append(all, outer+key)
		}
	}
	return all
}

// eachCredentialKey calls do with each such key of both kinds of process, and a valid file without it.
func eachCredentialKey(t *testing.T, do func(key, file string)) {
	t.Helper()
	t.Chdir(t.TempDir())
	count := 0
	for file, config := range map[string]reflect.Type{
		ofNode: reflect.TypeFor[node.Config](), ofStore: reflect.TypeFor[host.Config](),
	} {
		for _, key := range credentialKeys(config, "") {
			do(key, file+"process: 1\n")
			count++
		}
	}
	require.GreaterOrEqual(t, count, 25)
}

func variableOf(key string) string { return settings.Environment{Prefix: "PAXON_"}.Name(key) }

// entry returns the lines of a file that give a key a value. Further lines of the value are not indented.
func entry(key, value string) (lines string) {
	for depth, name := range strings.Split(key, ": ") {
		lines += "\n" + strings.Repeat(" ", depth) + name + ":"
	}
	return lines + " " + value + "\n"
}

func TestACredentialInPlaceOfItsPathIsNotShown(t *testing.T) {
	content, err := secure.NewSecret()
	require.NoError(t, err)
	pem := string(content)
	refuses := func(key string, k Check, file string) {
		k.KeysOnly = true
		out, err := check(t, k, file)
		require.ErrorContains(t, err, "not shown: expected the path", key)
		assert.False(t, curable.Is(err), key)
		assert.NotRegexp(t, `BEGIN|[A-Za-z0-9+/]{20}`, out+err.Error(), key)
	}
	eachCredentialKey(t, func(key, file string) {
		for _, value := range []string{pem, `"` + pem + `"`, strconv.Quote(pem)} {
			refuses(key, Check{Environment: []string{variableOf(key) + "=" + value}}, file)
		}
		block := strings.ReplaceAll("|\n"+pem, "\n", "\n    ")
		for _, value := range []string{pem, block, strconv.Quote(pem)} {
			refuses(key, Check{}, file+entry(key, value))
		}
	})
}

// A password looks like a file's name, or like wrong YAML.
func TestAPasswordInPlaceOfItsPathIsNotShown(t *testing.T) {
	encoded := base64.StdEncoding.EncodeToString([]byte("a token of some length"))
	hides := func(key string, k Check, file string) {
		for _, k.KeysOnly = range []bool{false, true} {
			out, err := check(t, k, file)
			assert.NotRegexp(t, "hunter|"+encoded[:8], fmt.Sprint(out, err), key)
		}
	}
	eachCredentialKey(t, func(key, file string) {
		for _, value := range []string{
			"hunter2", "/hunter/2", "$hunter2", "*hunter2", "@hunter2", "!hunter2", "'hunter2",
			`"hunter2"`, encoded,
		} {
			hides(key, Check{Environment: []string{variableOf(key) + "=" + value}}, file)
			hides(key, Check{}, file+entry(key, value))
		}
		hides(key, Check{}, file+strings.Replace(entry(key, "hunter2"), " hunter2", "hunter2", 1))
	})
}

// An error that hides a path must still say what is wrong.
func TestAMistakeNearAHiddenPathGetsItsAdvice(t *testing.T) {
	t.Chdir(t.TempDir())
	for lines, advice := range map[string]string{
		"tls:\n  cert: /etc/a\n\tkey: /etc/b": "not a tab",
		"tls:\n  cert: /etc/a\n key: /etc/b":  "the indentation of the lines around it",
		"tls:\n  secret: clustre.pem":         "check the spelling, and the working directory",
		"tls:\n  secret: (hidden)":            "expected the path that this text stands for",
	} {
		_, err := check(t, Check{}, ofNode+"process: 1\n"+lines+"\n")
		assert.ErrorContains(t, err, advice, lines)
	}
}

// A template leaves a path empty if its variable is missing. The server would then admit everybody.
func TestAnEmptyPathOfACredentialIsRefused(t *testing.T) {
	eachCredentialKey(t, func(key, file string) {
		_, err := check(t, Check{Environment: []string{variableOf(key) + "="}}, file)
		assert.ErrorContains(t, err, variableOf(key)+": empty: expected the path")
		for _, value := range []string{"", `""`} {
			_, err = check(t, Check{}, file+entry(key, value))
			assert.ErrorContains(t, err, key+": empty: expected the path")
		}
	})
}
