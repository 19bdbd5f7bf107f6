// Package comeback has only tests. They restart a follower under a full load, on real nodes in virtual time
// and in the simulator. They check two properties of the leader's throttle (tob/internal/lag):
//
//	CU1 Catch-up   under a load that fills equal links or disks, a restarted voter is ready within five
//	               times its downtime, and the clients keep half of their rate meanwhile
//	CU2 Own pace   a non-voter, or a follower with a thin line or a hung disk, does not set the pace,
//	               however often it restarts
package comeback
