package redact

import (
	"regexp"
	"strings"
)

// mask stands for a password, as in url.URL.Redacted.
const mask = "xxxxx"

// credentials matches a URL from the end of its scheme to its host. The group ends before the password.
var credentials = regexp.MustCompile(`(://[^/:\s]*:)[^/\s]+@`)

// Text hides the password of each well-formed URL in a text.
func Text(text string) string {
	return credentials.ReplaceAllString(text, "${1}"+mask+"@")
}

// Address hides all that may be a password in one address, however malformed that is. The scheme may be
// missing, and the password may have any character.
func Address(address string) string {
	end := strings.LastIndex(address, "@")
	if end < 0 {
		return address
	}
	scheme, user := "", address[:end]
	if name, rest, found := strings.Cut(user, "://"); found && !strings.Contains(name, ":") {
		scheme, user = name+"://", rest
	}
	name, _, found := strings.Cut(user, ":")
	if !found {
		return address
	}
	return scheme + name + ":" + mask + address[end:]
}
