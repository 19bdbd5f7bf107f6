// Package flight bounds the bytes that bulk work has in flight, so that it leaves short queues on the links.
package flight
