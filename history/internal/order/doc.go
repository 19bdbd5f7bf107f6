// Package order limits the memory and the time of Porcupine's search, and explains why it found no order.
//
//	Implements   Pieces, Excerpt, Clock
//	Uses         github.com/anishathalye/porcupine
//	Used by      history, history/keys, history/journals
package order
