package seasons

// Claim names something of a composition that only one season can have its way with. Two seasons that take
// one claim contradict each other. So do a season that takes it and one that needs it as in plain Paxos.
type Claim string

// The claims of the built-in seasons. A season may name others.
const (
	// LowestRound is the rounds of number 0, in which a process writes without a read.
	LowestRound Claim = "the lowest round"
	// Sequencing is the choice of who proposes what in which instance: see tob.Sequencer.
	Sequencing Claim = "the choice of who proposes"
	// WholeValues is what a copy of a register holds. In plain Paxos that is the whole value.
	WholeValues Claim = "the values in the copies"
	// MajorityQuorums is the quorums of the registers. In plain Paxos they are majorities of processes.
	MajorityQuorums Claim = "the quorums"
)
