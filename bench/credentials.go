package bench

import (
	"os"
	"path/filepath"
	"slices"

	"paxon/node/secure/credentials"
	"paxon/process"
)

// makeCredentials returns the certificates and keys of a cluster by the names of their files, nil if it needs
// none. They travel in the request, because a child may be on another machine.
func makeCredentials(dir string, s Setting) (map[string][]byte, error) {
	if !s.TLS || s.System != "" {
		return nil, nil
	}
	dir = filepath.Join(dir, "credentials")
	if err := credentials.Dir(dir).Make(benchCluster, slices.Concat(s.shares()...), 0); err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, e := range entries {
		if files[e.Name()], err = os.ReadFile(filepath.Join(dir, e.Name())); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// writeCredentials gives a member a directory with the files of makeCredentials.
func (o *openRequest) writeCredentials(id process.ID) (credentials.Dir, error) {
	dir := filepath.Join(o.Dir, "credentials-"+id.String())
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	for name, content := range o.Credentials {
		if err := os.WriteFile(filepath.Join(dir, filepath.Base(name)), content, 0o600); err != nil {
			return "", err
		}
	}
	return credentials.Dir(dir), nil
}
