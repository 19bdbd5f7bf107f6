// Package server serves etcd's v3 API over gRPC, on one replica of a store.
//
//	Implements   etcd's services KV, Watch and Lease; Status, the list of alarms, and MemberList
//	Uses         machine.Replica, store, watch, and room for the memory of clients
//	Requests     Open, Serve, Close
//
// Each call of a client becomes one call of the replica:
//
//	a write, or a renewal of a lease   Do
//	a linearizable read                Read
//	a serializable read, or a watch    View
//	no call: the expiry of leases      Lead, and the commands of its Term
//
// A write is applied at most once. After an error with the code Unavailable its effect is unknown, as with
// etcd. All other calls of etcd's API answer Unimplemented.
package server
