package clientcmd

import "paxon/node/secure"

// Given returns --to and the files of TLS, for a command that may speak another protocol than HTTP. The error
// is a *cli.UsageError.
func (c *Connection) Given() (addresses []string, files secure.Files, err error) {
	files = secure.Files{CA: c.value("ca"), Cert: c.value("cert"), Key: c.value("key")}
	addresses, err = c.addresses(!files.IsZero())
	return addresses, files, err
}
