// Package redistest is a client of the key-value store for tests. It uses redigo, because go-redis takes a
// minute to compile. The module kv/clients tests the store with go-redis and other libraries.
package redistest
