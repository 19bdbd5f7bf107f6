// Package services has what the layers of one process share, such as its machine, its API and its metrics.
//
// A node.Node, node.Registers and metrics.Monitor each hold a Set. It is no part of their API, so a layer
// takes it by hidden.Get, and keeps it in a field.
package services
