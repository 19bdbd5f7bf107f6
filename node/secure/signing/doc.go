// Package signing makes and checks the signatures of the Byzantine seasons, with Ed25519. Package secure
// reads the keys from files, and has aliases of these types. A client imports them from here, so that it does
// not depend on the transport between processes.
package signing
