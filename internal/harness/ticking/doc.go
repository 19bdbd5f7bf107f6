// Package ticking lets a test turn a part into one that counts ticks, as etcd/raft does. Such a part is as
// correct as before, but it needs more timers than a search fires.
package ticking
