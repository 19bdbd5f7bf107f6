// Package survey makes reads linearizable without the log. A reader asks the copies of the registers which
// instances they hold. It needs no leader and no fsync, unless a write is half done (docs/reads.md).
//
//	Implements   Reads, as a seasons.OwnPart that With or Retrofit adds to a variant
//	Uses         register.Surveyor, seasons.Lease, process.Clock; tob.Broadcast where no survey is sound
//	Requests     Read(), ForKey(key), Immediate(), Method()
//	Indications  done of each read
//
// Properties:
//
//	SM3 Latest   a read returns an instance above all that any process had delivered before the call;
//	             for a read of one key, above all such instances that write the key
//
// A read at a correct process returns, under the assumptions of the variant. It needs no broadcast by users
// for that, and no pause between broadcasts.
//
// An instance is vacant at a copy that has neither a durable value of it nor its decision. Say l is vacant at
// a read quorum after the call. Every write quorum meets that quorum, so l was undecided at the call.
// Delivery is in order, so no process had delivered l or a later instance. The read returns the lowest such
// l, once all instances below are delivered here.
//
// Winter needs no new attempt when its rule changes. A survey begins after the writes that it must find. Any
// n_f + 1 copies that are not silent then meet their quorums (seasons/winter/threshold.go).
//
// Messages. Nothing is durable, and the reader repeats SURVEY until a quorum has answered:
//
//	SURVEY   reader → copies   which instances do you hold, from this one on?
//	HELD     copy → reader     these
//	BEGIN    reader → itself   begin one survey for all reads of this iteration of the event loop
package survey
