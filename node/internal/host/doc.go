// Package host starts and stops a real process. It joins the storage, the links, the event loop, the founding
// and the guard of the directory.
//
// A node.Node and node.Registers run different parts, but need all of that in the same order. So both start
// by the one sequence in start.go, and a Kind has the steps in which they differ. The parts are built behind
// a closed gate, and start once neither the founding nor the guard objects.
package host
