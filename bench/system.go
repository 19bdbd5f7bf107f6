package bench

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// System is a system whose members apply the same sequence of messages. Paxon is built in. A program with
// other systems passes them to ServeChildOf.
type System interface {
	// Name is what Setting.System has.
	Name() string
	// Open starts a member, and returns when it takes part. The members of a cluster are opened at the same
	// time, in one process of the operating system or each in its own. After an error nothing of the member
	// runs any more.
	Open(ctx context.Context, s Setup) (Member, error)
}

// Setup has the parameters of a member.
type Setup struct {
	Member int // Which one it is, from 0.
	// Addresses are those at which this member reaches the others, and its own, at which it listens.
	Addresses   []string
	Dir         string        // For this member alone, empty unless it is opened again.
	Fsync       bool          // Whether everything promised is fsynced first.
	Outstanding int           // The maximum number of messages in flight.
	Suspicion   time.Duration // After how long without a message a leader is suspected.
	// RoundTrip is the longest emulated round trip between two members, and 0 on plain loopback. A system
	// needs it to size its pipeline. With Config.Machines it is at least 1 ms, and the real one is unknown.
	RoundTrip time.Duration
	// Bandwidth is that of the member's emulated uplink and downlink, in bits a second. 0 is no limit.
	Bandwidth int64
	// Applied takes what the member applies. It is nil for a member that is no learner, and for one that is
	// opened again without Faults.
	Applied *Sequence
	Again   bool // The member has run on Dir before.
	Faults  bool // The setting has a Fault, so the member must be a Survivor.
	// Patience is how long a Survivor waits for a message that it may have lost. It covers the round
	// trips, and the time that limited links need for the messages in flight.
	Patience time.Duration
	// Led counts the changes of leader, under faults and on limited links. A member calls it with each new
	// result of Member.Leader. It does not block.
	Led func(leader int)

	child *child
}

// Member is a running member of a cluster.
type Member interface {
	// Leader returns the member that this one follows: itself if it leads, and −1 if it knows none.
	Leader() (int, error)
	// Submit submits messages, and must not keep the slice after it has returned. Message.Finish or Finish is
	// called once for each message, on any goroutine, possibly before Submit returns.
	Submit(messages []*Message)
	// Settle returns once this member has applied count messages to its Sequence.
	Settle(ctx context.Context, count uint64) error
	// Close ends the member. After that it applies nothing.
	Close() error
}

// Caller is a Member with a blocking call of its own, which the load uses for Setting.Callers. With another
// Member, the callers take turns to Submit their message, and each waits until it is finished.
type Caller interface {
	Member
	// Call returns once the message was applied by a majority. Many goroutines call it at the same time, so
	// the messages may be applied in another order than that of their numbers.
	Call(ctx context.Context, payload []byte) error
}

// Reader is a Member with a linearizable read, which the load uses for Mix.Reads. See SystemInfo.Reads.
type Reader interface {
	Member
	// Read returns once this member has applied every write of the key that was finished before the call.
	// Many goroutines call it at the same time.
	Read(ctx context.Context, key string) error
}

// Flusher is a Member that gives some messages back only when more are submitted.
type Flusher interface {
	Member
	// Flush gives back all messages. It is called after the last Submit has returned.
	Flush()
}

// flush has a member give back all messages, if it does not do so by itself.
func flush(m Member) {
	if f, ok := m.(Flusher); ok {
		f.Flush()
	}
}

// Metered is a Member that counts its fsyncs and the bytes that it has written to links.
type Metered interface {
	Member
	Metered() (forces, wireBytes uint64, err error)
}

// Message is a message in flight. It is used again once it is finished.
type Message struct {
	Payload []byte // Unchanged until the message is finished: a member that keeps it longer makes a copy.
	System  any    // A System keeps here what it likes, from one use to the next.

	finish func(messages []*Message, err error) // The same for all messages of a load.
	from   time.Duration                        // Where its latency counts from.
	read   bool                                 // It is a read, which Submit never gets.
	key    string                               // That of a read.
	back   chan error                           // Wakes its blocking caller.
	alone  [1]*Message                          // Itself.
	number uint32                               // What a client calls it,
	visit  *visit                               // which came this way.
}

// NewMessage returns a message for tests of a System. Finish gets the messages that are given back together,
// and must be the same for all messages of a member.
func NewMessage(payload []byte, finish func(messages []*Message, err error)) *Message {
	return &Message{Payload: payload, finish: finish}
}

// Finish gives a message back. A nil error says that it was applied by a majority, in its place of the order.
func (m *Message) Finish(err error) {
	m.alone[0] = m
	m.finish(m.alone[:], err)
}

// Finish gives back messages that are finished together. It costs less than one call for each.
func Finish(messages []*Message, err error) {
	if len(messages) > 0 {
		messages[0].finish(messages, err)
	}
}

// askAgain is how often something is looked at that does not tell when it changes.
const askAgain = 2 * time.Millisecond

// Until asks again and again until the answer is true or an error, or ctx ends.
func Until(ctx context.Context, what string, ask func() (bool, error)) error {
	ticker := time.NewTicker(askAgain)
	defer ticker.Stop()
	for {
		if ok, err := ask(); ok || err != nil {
			return err
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return fmt.Errorf("%s did not come: %w", what, context.Cause(ctx))
		}
	}
}

// Settle waits until a sequence has count messages. It is for members that apply as they go.
func Settle(ctx context.Context, applied *Sequence, count uint64) error {
	return Until(ctx, fmt.Sprintf("the application of message %d", count), func() (bool, error) {
		return applied.Count() >= count, applied.Err()
	})
}

// systemOf finds a system by its name.
func systemOf(all []System, name string) (System, error) {
	i := slices.IndexFunc(all, func(s System) bool { return s.Name() == name })
	if i < 0 {
		var names []string
		for _, s := range all {
			names = append(names, s.Name())
		}
		return nil, fmt.Errorf("system %q: expected one of %v", name, names)
	}
	return all[i], nil
}

// idOf is the process of a member, and memberOf the reverse.
func idOf(member int) process.ID { return process.ID(member + 1) }
func memberOf(id process.ID) int { return int(id) - 1 }
