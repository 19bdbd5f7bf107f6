package clientcmd

import "paxon/node/secure"

// Given returns --to and the files of TLS, for a command that may speak another protocol than HTTP.
func (c *Connection) Given() (addresses []string, files secure.Files) {
	files = secure.Files{CA: c.value("ca"), Cert: c.value("cert"), Key: c.value("key")}
	return c.addresses(!files.IsZero()), files
}
