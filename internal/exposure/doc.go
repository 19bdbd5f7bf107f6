// Package exposure decides who may reach a server that asks for no credential. The links, the HTTP API, the
// store and the examples all follow its two rules:
//
//   - A port beyond loopback needs a credential, or the operator's word that its network is trusted.
//   - An HTTP server without credentials answers under no name that the owner of a web page could have.
//
// docs/security.md explains both to operators.
package exposure
