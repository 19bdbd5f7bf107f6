// Package redact keeps the passwords of URLs out of messages.
//
//	Implements   Text, Address
//	Used by      whatever quotes an address, a configuration or a command line
package redact
