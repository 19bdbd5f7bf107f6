// Package envelope has the forms of the HTTP API that packages node/api and client share, and that no program
// sees: JSON objects, and the MessagePack arrays of streams and deliveries. Package client declares the
// objects that programs see.
package envelope
