// Package secure has what makes a process safe to expose: TLS from files that are read again when they
// change, and secrets that are compared in constant time.
//
//	Implements   link.Network with mutual TLS; TLS for the servers and clients of the HTTP API and the store
//	Uses         crypto/tls, PEM files, another link.Network
//	Requests     Files.Check, CheckProcess, Server, Client, Dialer, Expiry; Network; NewSecrets, ReadSecret;
//	             NewAuthority, OpenAuthority
//
// Properties:
//
//	SC1 Current     a handshake or comparison uses the files as they are then, also behind symbolic links
//	SC2 Last good   files that cannot be used are logged, and the last good ones stay in use
//	SC3 Named       a peer passes for process p only if the CA has signed the ProcessName of p for its key
//	SC4 No oracle   the time of Secrets.Allows does not depend on how much of a secret was guessed
//
// Assumptions: only the process can read its key and its secrets. Clocks are right within the validity of a
// certificate. Connections outlast a change of the files. Revocation lists are not read.
package secure
