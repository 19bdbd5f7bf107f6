// Package api is the HTTP API of a process of total order broadcast, for programs in any language. The file
// docs/api.md is the manual of its requests, answers and errors.
//
//	Implements   an http.Handler, by New, and a server for it, by Listen and Serve; for a replica the last
//	             two lines of requests, by NewReplica; for a store the last line, by NewMonitor; its
//	             checks of clients for the routes of a program, by Guard
//	Uses         node.Node, metrics.Monitor, node/secure; the types of package client, for JSON
//	Requests     POST /v1/clients, /v1/broadcast, /v1/stream; GET /v1/deliveries
//	             GET /v1/backup; GET and POST /v1/members; POST /v1/join; only for a replica POST /v1/rewind
//	             GET /v1/status, /metrics, /healthz, /readyz; GET and PUT /v1/log;
//	             GET and POST /v1/init
//	Indications  answers, and deliveries
//
// Properties:
//
//	A1 Same face      an answer says what the Node has returned
//	A2 Bounded        a request holds a fixed amount of memory, and more only from a budget: bodyBytes,
//	                  readerBytes, streamBytes, heldBytes, documentBytes or one of mostBackups; a slow
//	                  client is closed while others wait for its share or its connection
//	A3 No panic       any input is answered with a status, or ends the connection
//	A4 No false end   an incomplete answer is broken off, and does not end like a complete one
//	A5 In time        a broadcast is answered within the time that the request names, or 10 seconds
//	A6 Room           connections leave the process the file descriptors that its log and links need
//	A7 Guarded        no request is served without the configured TLS, and only the two probes without the
//	                  configured certificate and token
//	A8 Named          a request under /v1/ that names another cluster has no effect
//	A9 Unchanged      a stream takes no message that arrives after its answer has begun, unless its client
//	                  has promised to wait for the header
//
// Assumptions: a client with valid credentials may use every route. Without any configured, so may each
// program that reaches an address on loopback or in a trusted network. A browser does not broadcast for pages
// of other origins.
package api
