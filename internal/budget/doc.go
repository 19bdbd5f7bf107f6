// Package budget bounds the memory that the connections of a server hold together.
package budget
