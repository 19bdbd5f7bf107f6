package secure

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"strconv"
	"strings"

	"paxon/process"
)

// KeyFiles names the files of the keys that sign, for variants with liars. The zero value stands for none.
type KeyFiles struct {
	// Private has the own Ed25519 key as PEM (PKCS #8), not encrypted.
	Private string `yaml:"private,omitempty" is:"credential-path"`
	// Public has the public keys of all processes and clients: see PublicKeys.Line.
	Public string `yaml:"public,omitempty" is:"credential-path"`
}

// IsZero says whether no file is named.
func (f KeyFiles) IsZero() bool { return f == KeyFiles{} }

// Open reads both files, once. The own ID is the one that Public lists for the private key. The error is a
// *FileError, or says that the cluster's name is wrong.
func (f KeyFiles) Open(cluster string) (*Signer, error) {
	key, err := ReadPrivateKey(f.Private)
	if err != nil {
		return nil, err
	}
	keys, err := ReadPublicKeys(f.Public)
	if err != nil {
		return nil, err
	}
	if keys.Owner(ed25519.PublicKey(key[ed25519.SeedSize:])) == 0 {
		return nil, file{"private", f.Private}.wrong(fmt.Sprintf("has a key that %q does not list", f.Public),
			fmt.Sprintf("the key of one of %d: copy both files from where paxon certs has made them",
				keys.IDs()))
	}
	return NewSigner(cluster, key, keys)
}

// NewKey makes a key pair. The private key is PEM, for KeyFiles.Private.
func NewKey() (private []byte, _ ed25519.PublicKey, _ error) {
	public, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, nil, err
	}
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), public, err
}

// ReadPrivateKey reads the file of KeyFiles.Private. The error is a *FileError.
func ReadPrivateKey(path string) (ed25519.PrivateKey, error) {
	f := file{"private", path}
	if path == "" {
		return nil, missing(f.key)
	}
	content, err := f.read()
	if err != nil {
		return nil, err
	}
	block, err := f.privateKey(content)
	if err != nil {
		return nil, err
	}
	parsed, _ := x509.ParsePKCS8PrivateKey(block.Bytes) // Nil after an error.
	key, ok := parsed.(ed25519.PrivateKey)
	if !ok {
		return nil, f.wrong("has no Ed25519 key",
			"the key that signs, not that of TLS: paxon certs --signing makes one")
	}
	return key, nil
}

// ReadPublicKeys reads the file of KeyFiles.Public. The error is a *FileError.
func ReadPublicKeys(path string) (PublicKeys, error) {
	f := file{"public", path}
	if path == "" {
		return nil, missing(f.key)
	}
	content, err := f.read()
	if err != nil {
		return nil, err
	}
	return f.publicKeys(content)
}

const keyLine = "lines of an id and a public key, such as 1 MCowBQYDK2VwAyEA…: " +
	"paxon certs --signing writes them"

func (f file) publicKeys(content string) (PublicKeys, error) {
	if strings.Contains(content, "-----BEGIN ") { // It may be a private key, which must not be quoted.
		return nil, f.wrong("is PEM", keyLine)
	}
	keys := PublicKeys{}
	owners := map[string]process.ID{}
	for i, line := range strings.Split(content, "\n") {
		line, _, _ = strings.Cut(line, "#")
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		id, key, problem := parseKeyLine(words)
		expected := keyLine
		switch {
		case problem != "":
		case keys[id] != nil:
			problem, expected = fmt.Sprintf("a second key for %d", id), "one for each id: remove a line"
		case owners[string(key)] != 0:
			problem = fmt.Sprintf("the key of %d for %d", owners[string(key)], id)
			expected = "a key of its own for each id, or one could sign as the other"
		default:
			keys[id], owners[string(key)] = key, id
			continue
		}
		return nil, f.wrong(fmt.Sprintf("has %s on line %d", problem, i+1), expected)
	}
	if len(keys) == 0 {
		return nil, f.wrong("has no key", keyLine)
	}
	return keys, nil
}

// parseKeyLine reads the words of a line, or says what is wrong with them.
func parseKeyLine(words []string) (_ process.ID, _ ed25519.PublicKey, problem string) {
	if len(words) < 2 {
		return 0, nil, "a word without an id or a key"
	}
	if len(words) > 2 {
		return 0, nil, "more than an id and a key"
	}
	id, err := strconv.ParseUint(strings.TrimPrefix(words[0], "p"), 10, 32)
	if err != nil || id == 0 {
		return 0, nil, fmt.Sprintf("the id %.20q", words[0])
	}
	der, err := base64.StdEncoding.DecodeString(words[1])
	parsed, _ := x509.ParsePKIXPublicKey(der) // Nil after an error.
	key, ok := parsed.(ed25519.PublicKey)
	if err != nil || !ok {
		return 0, nil, "no Ed25519 key"
	}
	return process.ID(id), key, ""
}
