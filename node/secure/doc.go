// Package secure has what makes a process safe to expose: TLS from files that are read again when they
// change, secrets that are compared in constant time, and keys that sign.
//
//	Implements   link.Network with mutual TLS; TLS for servers and clients of the HTTP API and the store;
//	             process.Signer
//	Uses         crypto/tls, crypto/ed25519, PEM files, another link.Network
//	Requests     Files.Check, CheckProcess, Server, Client, Dialer, Expiry; Network; NewSecrets, ReadSecret;
//	             NewAuthority, OpenAuthority; WaryNetwork; KeyFiles.Open, NewKey, NewSigner, NewVerifier;
//	             Files.WatchedServer, WatchOf, Secrets.Watch, Poll; NewSecret
//
// Properties:
//
//	SC1 Current     a handshake or comparison uses the files as they are then, also behind symbolic links
//	SC2 Last good   files that cannot be used are logged, and the last good ones stay in use
//	SC3 Named       a peer passes for process p only if the CA has signed the ProcessName of p for its key
//	SC4 No oracle   the time of Secrets.Allows does not depend on how much of a secret was guessed
//	SC5 Single      with WaryNetwork, the certificate of one process lets its holder pass for no other
//	SC6 Bound       a signature is valid for one statement, one key and one name of a cluster
//	SC7 Told        a Watch tells the end of the chain in use, and whether the files on the disk are refused
//
// Assumptions: only the process can read its key and its secrets. Clocks are right within the validity of a
// certificate. Connections outlast a change of the files. Revocation lists are not read. Keys that sign are
// read once.
package secure
