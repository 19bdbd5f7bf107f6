// Package pack reads and writes the few forms of MessagePack that the fast paths use: frames,
// configurations, messages on the links, and streams of the HTTP API.
package pack
