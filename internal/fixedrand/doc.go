// Package fixedrand is the randomness of a host that has none of its own. It follows from the process and its
// incarnation, so every run can be replayed. A protocol package makes no generator, and so this one is apart.
package fixedrand
