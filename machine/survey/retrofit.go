package survey

import (
	"math"
	"slices"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Retrofit is With for a plain broadcast, whose other processes may lack the part. The messages are added
// ones (docs/formats.md), so the fingerprint of the variant stays. A read through the order delivers no
// message. A variant that has reads already is returned unchanged. Only a process that keeps the history
// may read, because no other one learns that its no-op was skipped.
//
// The host sets Reads.Lacks, and leaves room for one message in Limits.Pending and Limits.PendingBytes.
func Retrofit(v seasons.Variant) seasons.Variant {
	if slices.ContainsFunc(v.Own, isPart) {
		return v
	}
	messages := []Message{addedBegin{}}
	if isSound(v) {
		messages = append(messages, addedSurvey{}, addedHeld{})
	}
	v = With(v)
	own := v.Own[len(v.Own)-1].(seasons.OwnPart[Message])
	own.Messages = messages
	build := own.New
	own.New = func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
		build(h, addedNet{net})
		Of(h).retrofitted = true
		return addedReceiver{Of(h)}
	}
	v.Own[len(v.Own)-1] = own
	return v
}

func isPart(own seasons.Own) bool {
	_, is := own.(seasons.OwnPart[Message])
	return is
}

// Answers reports whether the processes of a variant answer the surveys of Retrofit. A host tells its peers
// so, for their Reads.Lacks.
func Answers(v seasons.Variant) bool {
	return slices.Contains(v.Messages(), process.Message(addedSurvey{}))
}

// ignorant reports whether this process is a newcomer that does not know the members of its next instance.
// One that copies the history knows only later members. A machine's newcomer gets an image instead.
func (r *Reads) ignorant() bool {
	return r.retrofitted && (r.broadcast.Copying() || len(r.broadcast.Configurations.Latest().Members) == 0)
}

// unanswerable reports whether a survey may wait for ever, because a member lacks the part.
func (r *Reads) unanswerable() bool {
	if !r.retrofitted || r.Lacks == nil {
		return false
	}
	return slices.ContainsFunc(r.members(), r.Lacks)
}

// broadcastSkipped broadcasts a no-op that no reader of the deliveries sees. Every instance skips a message
// whose client claims to be born later. The instance that skips this one was undecided at the call.
func (r *Reads) broadcastSkipped() tob.Outcome {
	unborn := r.broadcast.Client()
	unborn.Born = math.MaxUint64
	return r.broadcast.BroadcastAs(tob.Broadcast{Client: unborn, Sequence: 1}, func(o tob.Outcome) {
		r.busy = false
		if o.Status == tob.Expired {
			r.bound(r.broadcast.Next(), r.broadcast.Next())
		}
	})
}

// The messages of the part, with tags of their own.
type (
	addedSurvey Survey
	addedHeld   Held
	addedBegin  Begin
)

// WireTag implements wire.Tagged.
func (addedSurvey) WireTag() uint16 { return 2400 }

// WireTag implements wire.Tagged.
func (addedHeld) WireTag() uint16 { return 2401 }

// WireTag implements wire.Tagged.
func (addedBegin) WireTag() uint16 { return 2402 }

// AwaitsDecisions is that of Survey.
func (addedSurvey) AwaitsDecisions() {}

func (addedSurvey) isSurvey() {}
func (addedHeld) isSurvey()   {}
func (addedBegin) isSurvey()  {}

// addedNet sends the messages of the part as added ones. The part never s-sends.
type addedNet struct{ retransmit.Net[Message] }

// Send implements process.Net.
func (n addedNet) Send(to process.ID, m Message) {
	switch m := m.(type) {
	case Survey:
		n.Net.Send(to, addedSurvey(m))
	case Held:
		n.Net.Send(to, addedHeld(m))
	case Begin:
		n.Net.Send(to, addedBegin(m))
	}
}

// addedReceiver hands added messages to the part.
type addedReceiver struct{ *Reads }

// Receive implements seasons.Receiver.
func (r addedReceiver) Receive(from process.ID, m Message) (accepted bool) {
	switch m := m.(type) {
	case addedSurvey:
		return r.Reads.Receive(from, Survey(m))
	case addedHeld:
		return r.Reads.Receive(from, Held(m))
	case addedBegin:
		return r.Reads.Receive(from, Begin(m))
	}
	return true
}
