// Package credentials makes the certificates and the signing keys of a short-lived cluster on one machine.
package credentials
