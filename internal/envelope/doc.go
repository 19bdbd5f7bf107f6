// Package envelope has the JSON objects of the HTTP API that package node/api writes, that package client
// reads, and that no program sees. Package client declares those that programs see.
package envelope
