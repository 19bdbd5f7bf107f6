// Package wasm puts a teach.Desk into a browser. A program that is built with GOOS=js and GOARCH=wasm calls
// Serve with its compositions. The program in paxon has those of the paper. The program in chapters
// runs only "Paxos step by step".
package wasm
