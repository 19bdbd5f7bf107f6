// Package sending has the rules by which a host writes packets to its peers: at once, at the end of an
// iteration of its event loop, or after a short delay.
//
//	Implements   Delays, and the sizes and times of the links
//	Used by      node and node/link, and the model of the simulated benchmark, which cannot drift from them
package sending
