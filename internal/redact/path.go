package redact

import (
	"os"
	"strings"
)

// IsPath reports whether a text that should be the path of a credential may be shown. The text may be the
// credential itself, and nothing in its form tells a password from a file's name. So its first name must
// exist on this machine: /etc for /etc/paxon/token, and token for token.
func IsPath(text string) bool {
	names := strings.TrimLeft(text, "/")
	first, _, _ := strings.Cut(names, "/")
	_, err := os.Lstat(strings.TrimSuffix(text, names) + first)
	return err == nil
}

// IsPEM reports whether a text is a key or a certificate, and so will never be the path of one.
func IsPEM(text string) bool { return strings.Contains(text, "-----BEGIN") }
