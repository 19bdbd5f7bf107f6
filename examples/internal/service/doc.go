// Package service runs a replica behind an HTTP server, for the example programs.
//
// The address of the key api has the program's routes, and those of api.NewReplica for the operator: status,
// metrics, members and backups. The key apiTokenFile guards the operator's routes, and with the flag
// -token-for-all those of the program too. Beyond loopback, the program starts only with both, or with
// clients in trustedNetwork. The server has no TLS, so a token crosses the network in the clear.
//
// A failed request to a route of the program has the error as its text, and one of these statuses:
//
//	400  the request is malformed, and had no effect
//	409  the ticket has expired, or was used for another command; a retry is useless
//	410  the command took effect, and its result is gone
//	503  the request had no effect
//	504  the command may have taken effect, or may still do so
package service
