// Package redact keeps credentials, such as the passwords of URLs, out of messages.
//
//	Implements   Text, Address, IsPath, IsPEM
//	Used by      whatever quotes an address, a configuration or a command line
package redact
