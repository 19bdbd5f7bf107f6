// Package brokentable has versions of the log of package table that are broken on purpose. Package tabletest
// must find each of them. docs/traps.md explains the traps.
package brokentable
