// Onraft is a small store on hashicorp/raft with raft-boltdb, set up as hraftd is. Package store has its
// arguments.
package main
