package secure

import (
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"slices"
	"strings"
	"unicode"

	"github.com/sirupsen/logrus"
)

// Secrets are the tokens or passwords that a server accepts. Nil requires none. They are safe for concurrent
// use.
type Secrets struct {
	accepted *watched[[]digest]
}

// digest is the hash of a secret. Hashes have one length, so comparing them does not tell that of a secret.
type digest = [sha256.Size]byte

// NewSecrets accepts the literal secrets, and those in the file at path, which is read again when it changes.
// The file has one secret on each line. Empty lines, lines that begin with #, and spaces around a secret are
// ignored. NewSecrets returns nil if there are no literals and the path is empty. A nil log stands for the
// standard logger.
//
// An empty literal is an error. A file that cannot be read or has no secret is a *FileError. A file that
// later has only comments revokes its secrets, and a secret stays required.
func NewSecrets(literal []string, path string, log logrus.FieldLogger) (*Secrets, error) {
	if len(literal) == 0 && path == "" {
		return nil, nil
	}
	if slices.Contains(literal, "") {
		return nil, errors.New("an empty secret, expected some text: openssl rand -hex 32 makes one")
	}
	literal = slices.Clone(literal)
	if log == nil {
		log = logrus.StandardLogger()
	}
	f, started := file{path: path}, false
	accepted, err := watch([]file{f}, log, func(contents []string) ([]digest, error) {
		filed, err := f.secrets(contents[0])
		if started && errors.Is(err, errOnlyComments) {
			log.WithField("files", path).Warn("a file has only comments: its secrets are revoked, " +
				"and the process cannot start again until it has one")
		} else if err != nil && path != "" {
			return nil, err
		}
		var all []digest
		for _, secret := range slices.Concat(literal, filed) {
			all = append(all, sha256.Sum256([]byte(secret)))
		}
		return all, nil
	})
	if err != nil {
		return nil, err
	}
	started = true
	return &Secrets{accepted}, nil
}

// Required says whether clients must show a secret.
func (s *Secrets) Required() bool { return s != nil }

// Allows says whether given is one of the secrets, or none is required. It compares in constant time.
func (s *Secrets) Allows(given string) bool {
	if s == nil {
		return true
	}
	sum, found := sha256.Sum256([]byte(given)), 0
	for _, secret := range s.accepted.current() {
		found |= subtle.ConstantTimeCompare(sum[:], secret[:])
	}
	return found == 1
}

// ReadSecret returns the first secret of a file, for a client to show. The error is a *FileError.
func ReadSecret(path string) (string, error) {
	f := file{path: path}
	content, err := f.read()
	if err != nil {
		return "", err
	}
	all, err := f.secrets(content)
	if err != nil {
		return "", err
	}
	return all[0], nil
}

// errOnlyComments tells a file whose secrets were commented out from an empty one, which may be half written.
var errOnlyComments = errors.New("only comments")

// secrets returns the secrets in a file, at least one.
func (f file) secrets(content string) ([]string, error) {
	var all []string
	comments := false
	for line := range strings.Lines(content) {
		// Files that were joined have a byte order mark at the beginning of each.
		secret := strings.TrimFunc(line, func(r rune) bool { return unicode.IsSpace(r) || r == '\uFEFF' })
		if strings.HasPrefix(secret, "#") {
			comments = true
		} else if secret != "" {
			all = append(all, secret)
		}
	}
	if len(all) == 0 && comments {
		wrong := f.wrong("has only comments", "a secret on a line that does not begin with #")
		wrong.Err = errOnlyComments
		return nil, wrong
	}
	if len(all) == 0 {
		return nil, f.wrong("is empty", "one secret on each line: openssl rand -hex 32 makes one")
	}
	return all, nil
}
