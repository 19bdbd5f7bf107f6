// Package child starts programs that may start others, such as the go command, and leaves none of them
// behind.
package child
