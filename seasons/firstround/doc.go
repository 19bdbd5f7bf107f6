// Package firstround leaves phase 1 out of the lowest round. No lower round can have decided, so a read
// would find nothing. A new cluster then decides its first message in one round trip.
//
//	Implements   consensus.Array
//	Uses         consensus.Array, register.Array; it has no messages and no records
//
// The lowest round has number 0. It belongs to the first incarnation of the first proposer, which Ω elects
// in a new cluster. A later incarnation does not know the values that the first has written, so it must
// read: trap Q12 (docs/traps.md).
//
// The proposer uses the round once in each instance, until one of these writes aborts. With season multi,
// its first READALL follows then. Fall itself gives round 0 away from instance W + 1 on, to any process. So
// with Fall this season covers only the instances 1 to W, whose writes bring permission for the next W.
//
// # Properties
//
// CV, CA, CT and R1 of package consensus, under the assumptions of the register. A process must never run
// as incarnation 1 twice.
package firstround
