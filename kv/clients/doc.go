// Package clients holds tests in which client libraries of Redis use "paxon kv" with their default options.
//
// It is a module of its own, so that programs that import Paxon do not depend on these libraries. Those of
// JavaScript need "npm ci" in the folder javascript; that of Python is Debian's package python3-redis.
// The control compares the answers with those of Debian's redis-server, also for concurrent clients.
package clients
