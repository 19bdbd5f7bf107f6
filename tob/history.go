package tob

import "paxon/register"

// History is TO_delivered on stable storage: the batch delivered in each instance, without gaps, from
// the oldest one kept to nextBatch − 1. Append need not wait for an fsync. If a crash takes batches
// from its end, the registers still hold their decisions: they forget an instance only after
// [History.Force].
type History interface {
	// Bounds gives the oldest instance kept, and the instance that the next Append is for. Both are 1
	// in a new history. After a crash, next is at least what it was when the last completed Force was
	// called.
	Bounds() (first, next register.Instance)
	// Append adds the batch delivered in instance next. It may be empty.
	Append(batch register.Value)
	// Force calls done once everything that was appended before the call is durable.
	Force(done func())
	// Read calls done with the batches from an instance on, in order: at least one, and then as many as
	// fit into maxBytes. If the instance is out of bounds or its batch cannot be read, there are none.
	Read(from register.Instance, maxBytes int, done func(batches []register.Value))
	// Stored calls yield with the batches from an instance on, in order, until yield returns false. It
	// is for constructors.
	Stored(from register.Instance, yield func(l register.Instance, batch register.Value) bool)
	// Truncate drops the batches below an instance. A crash may bring them back.
	Truncate(below register.Instance)
}

// Beginner is a History that can skip instances. TOB.Install needs one.
type Beginner interface {
	// Begin drops all batches, and makes both bounds an instance above the present ones. It is durable
	// after a Force. A crash before that leaves the old history or the new one.
	Begin(next register.Instance)
}
