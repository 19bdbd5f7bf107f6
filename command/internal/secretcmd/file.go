package secretcmd

import (
	"os"
	"strings"

	"paxon/internal/tooling/output"
	"paxon/node/secure"
)

// secrets is the content of a file.
type secrets struct {
	text string // It ends with a newline.
	secure.Trust
}

func read(path string) (secrets, error) {
	text, trust, err := secure.ReadTrust(path)
	return secrets{strings.TrimSpace(text) + "\n", trust}, err
}

// replace gives a file another content. It keeps the owner, the mode, and a symbolic link to the file.
func replace(path, content string) error {
	old, err := os.Stat(path)
	if err != nil {
		return err
	}
	return output.WriteAll(map[string]output.Content{
		path: {Bytes: []byte(content), Mode: old.Mode().Perm(), Exact: true, OwnerOf: old},
	})
}
