package clientcmd

import (
	"errors"

	"paxon/node/secure"
)

// Given returns --to and the files of TLS, for a command that may speak another protocol than HTTP. The error
// is a *cli.UsageError.
func (c *Connection) Given() (addresses []string, files secure.Files, err error) {
	files = secure.Files{CA: c.value("ca"), Cert: c.value("cert"), Key: c.value("key")}
	addresses, err = c.addresses(!files.IsZero())
	return addresses, files, err
}

// RefuseTokens returns a *cli.UsageError if a flag gives a token, which the port of a store does not take.
func (c *Connection) RefuseTokens() error {
	for _, flag := range []string{"token", "token-file"} {
		if c.flags.Changed(flag) {
			return c.wrong(flag, errors.New("a token with the port of a store: expected --password-file"))
		}
	}
	return nil
}
