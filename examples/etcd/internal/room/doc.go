// Package room bounds the memory that the clients of a gRPC server hold together.
//
//	Implements   options of a grpc.Server, by Room.Options, and the registrar Services
//	Requests     by handlers, for memory of their own: Of, and the methods of Call
//
// Properties:
//
//	ER1 Bounded    all calls hold at most the room, one response more, and ownBytes for each connection
//	ER2 Reserved   a connection gets its ownBytes, whatever the others hold
//	ER3 Clear      a call without room waits, or ends with etcd's error "too many requests" and no effect
//	ER4 Closed     a connection that lags is closed only while others lack its memory or its place
//
// gRPC has no such bound. It accepts a whole request before any handler runs, and it queues a response after
// the handler has returned. So conn follows the frames of HTTP/2 in both directions, and a Call holds its
// memory until its last frame is written.
package room
