package credentials

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"paxon/internal/tooling/output"
	"paxon/node/secure"
	"paxon/process"
)

// Dir is a directory with the files of one cluster. They have the names that "paxon certs" gives them.
type Dir string

// years is how long the certificates are valid. They cannot be renewed, because the CA's key is not kept.
const years = 10

// TLS returns the files for the links of a process.
func (d Dir) TLS(p process.ID) secure.Files {
	return secure.Files{
		Cert: d.path(p.String() + ".crt"), Key: d.path(p.String() + ".key"), CA: d.path("ca.crt"),
	}
}

// Keys returns the files with which a process or a client signs. The first client is named "client".
func (d Dir) Keys(id process.ID) secure.KeyFiles {
	name := id.String()
	if id == process.FirstClientKey {
		name = "client"
	} else if id > process.FirstClientKey {
		name = fmt.Sprint("client", uint32(id-process.FirstClientKey+1))
	}
	return secure.KeyFiles{Private: d.Private(name), Public: d.Public()}
}

// Private returns the file of the signing key of a process or a client, by its name.
func (d Dir) Private(name string) string { return d.path(name + ".sign.key") }

// Public returns the file of the public keys.
func (d Dir) Public() string { return d.path("public.keys") }

func (d Dir) path(name string) string { return filepath.Join(string(d), name) }

// Make writes the files of some processes, and the keys of so many clients. It changes nothing if the
// directory has public keys, which it writes last.
func (d Dir) Make(cluster string, processes []process.ID, clients int) error {
	if _, err := os.Stat(d.Public()); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := os.MkdirAll(string(d), 0o700); err != nil {
		return err
	}
	if err := d.certify(cluster, processes); err != nil {
		return err
	}
	ids := slices.Clip(processes)
	for i := range clients {
		ids = append(ids, process.FirstClientKey+process.ID(i))
	}
	var lines []byte
	for _, id := range ids {
		private, public, err := secure.NewKey()
		if err != nil {
			return err
		}
		if err := write(d.Keys(id).Private, private); err != nil {
			return err
		}
		lines = append(lines, secure.PublicKeys{id: public}.Line(id)+"\n"...)
	}
	return write(d.Public(), lines)
}

func (d Dir) certify(cluster string, processes []process.ID) error {
	until := time.Now().AddDate(years, 0, 0)
	ca, root, err := secure.NewAuthority("Paxon test CA", until)
	if err != nil {
		return err
	}
	for _, p := range processes {
		issued, err := ca.Process(cluster, p, []string{"localhost", "127.0.0.1"}, until)
		if err != nil {
			return err
		}
		files := d.TLS(p)
		if err := errors.Join(write(files.Cert, issued.Cert), write(files.Key, issued.Key)); err != nil {
			return err
		}
	}
	return write(d.TLS(0).CA, root.Cert)
}

func write(path string, content []byte) error {
	return output.WriteBytes(path, output.Private, content)
}
