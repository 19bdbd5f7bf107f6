package certscmd

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"paxon/internal/text"
	"paxon/internal/tooling/output"
	"paxon/node/secure"
	"paxon/node/secure/credentials"
	"paxon/process"
)

// keyring is the file of public keys, while keys are added to it.
type keyring struct {
	dir  credentials.Dir
	keys secure.PublicKeys
	text string
}

// openKeyring reads the public keys of a directory, which may have none.
func openKeyring(dir credentials.Dir) (*keyring, error) {
	k := &keyring{dir: dir, keys: secure.PublicKeys{}}
	content, err := os.ReadFile(dir.Public())
	if errors.Is(err, os.ErrNotExist) {
		return k, nil
	}
	if k.keys, err = secure.ReadPublicKeys(dir.Public()); err != nil {
		return nil, err
	}
	k.text, err = text.Read(bytes.NewReader(content))
	k.text = strings.TrimRight(k.text, "\r\n") + "\n"
	return k, err
}

// add gives a process or a client a key that signs, unless it has one. A key is never replaced, because
// directories have signatures of it.
func (k *keyring) add(r request, out io.Writer) error {
	if r.process != 0 && k.keys[r.process] != nil {
		return nil
	}
	path := k.dir.Private(r.name)
	public, err := ownKey(path)
	if err != nil || k.lists(public) {
		return err
	}
	id := r.process
	if id == 0 {
		id = slices.Max(append(k.keys.IDs(), process.FirstClientKey-1)) + 1
	}
	k.keys[id] = public
	k.text += fmt.Sprintf("%s  # %s\n", k.keys.Line(id), r.name)
	content := output.Content{Bytes: []byte(k.text), Mode: readable, Exact: true}
	if err := output.WriteAll(map[string]output.Content{k.dir.Public(): content}); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "%s: signs with the id %d, whose public key is in %s\n",
		path, id, k.dir.Public())
	return err
}

func (k *keyring) lists(key ed25519.PublicKey) bool {
	return slices.ContainsFunc(k.keys.IDs(), func(id process.ID) bool { return key.Equal(k.keys[id]) })
}

// ownKey returns the public key of a private one, which it makes if the file does not exist.
func ownKey(path string) (ed25519.PublicKey, error) {
	key, err := secure.ReadPrivateKey(path)
	if err == nil {
		return ed25519.PublicKey(key[ed25519.SeedSize:]), nil
	}
	if !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	private, public, err := secure.NewKey()
	if err != nil {
		return nil, err
	}
	content := output.Content{Bytes: private, Mode: output.Private, Exact: true, New: true}
	return public, output.WriteAll(map[string]output.Content{path: content})
}
