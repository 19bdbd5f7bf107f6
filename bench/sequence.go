package bench

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"sync/atomic"

	"github.com/zeebo/xxh3"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// idShift is where the number of the load begins in the number of a message, above its count.
const idShift = 56

// maxLoads is how many loads number their messages, from 0.
const maxLoads = MaxProcesses + 1

// writeNumber writes which message it is of its load, from 0, to the beginning of a payload.
func writeNumber(payload []byte, load int, n uint64) {
	binary.LittleEndian.PutUint64(payload, uint64(load)<<idShift|n)
}

// numberIn returns what writeNumber wrote.
func numberIn(payload []byte) uint64 { return binary.LittleEndian.Uint64(payload) }

// sealSize is the end of a payload with a key: its number, and a hash of all bytes before the hash.
const sealSize = 16

// numberAt is where a payload has its number. One with a key begins with that key.
func (s Setting) numberAt() int {
	if s.keyed() {
		return s.Size - sealSize
	}
	return 0
}

// seal writes the hash of a payload with a key, and sealed checks it.
func seal(payload []byte) {
	end := len(payload) - 8
	binary.LittleEndian.PutUint64(payload[end:], xxh3.Hash(payload[:end]))
}

func sealed(payload []byte) bool {
	end := len(payload) - 8
	return binary.LittleEndian.Uint64(payload[end:]) == xxh3.Hash(payload[:end])
}

// newPayload makes a payload that has no number yet: bytes that differ from their neighbours.
func newPayload(size int) []byte {
	p := make([]byte, size)
	for i := MinSize; i < len(p); i++ {
		p[i] = byte(i*167 + i>>8)
	}
	return p
}

// Sequence checks what one member applied (B3): each message once and unaltered. It keeps a digest over the
// numbers of the messages, in order. One goroutine at a time may call Add, At and Show. The other methods are
// safe for concurrent use. A member calls Show after each batch, because a call after each message would cost
// as much as the checks.
type Sequence struct {
	process  process.ID
	expected []byte // A payload, but for the number.
	numberAt int    // See Setting.numberAt. Unless it is 0, payloads differ and are sealed.
	// ordered demands that the messages of each load come in its order. Repeats says that messages may come
	// again, because a load has sent them again after a crash. An application ignores them, and so does this.
	ordered, repeats bool
	// callers says that goroutines number the messages, and may wait for any time before they send them.
	callers bool

	place    tob.Position // Of the next message.
	loads    [maxLoads]applied
	latest   uint64 // The load of the last message.
	digest   uint64
	count    uint64        // How many messages were added,
	shown    atomic.Uint64 // and shown.
	instance atomic.Uint64 // That of place, for other goroutines.
	repeated atomic.Uint64
	err      atomic.Pointer[error]
}

// applied is what came of one load: all messages below next, and those that ahead has.
type applied struct {
	next  uint64
	shown atomic.Uint64       // The same, as of the last call of Show.
	ahead map[uint64]struct{} // At most MaxOutstanding, except with callers.
	// near is a ring of bits in place of ahead, for messages that are a little early. So the check costs the
	// same whether or not the callers of a system overtake each other.
	near  [1 << 10]uint64
	nears int
}

func (a *applied) bit(n uint64) (*uint64, uint64) {
	return &a.near[n/64%uint64(len(a.near))], 1 << (n % 64)
}

// NewSequence returns a sequence of payloads of a size. Members get theirs by Setup.
func NewSequence(size int) *Sequence { return newSequence(0, size) }

func newSequence(id process.ID, size int) *Sequence {
	return &Sequence{process: id, expected: newPayload(size)}
}

// Add takes the next message. It keeps nothing of the payload.
func (s *Sequence) Add(payload []byte) {
	if !s.unaltered(payload) {
		s.fail(fmt.Sprintf("%d bytes, %.40x…", len(payload), payload),
			fmt.Sprintf("the %d bytes that were broadcast", len(s.expected)))
		return
	}
	payload = payload[s.numberAt:]
	number := numberIn(payload)
	from, n := number>>idShift, number&(1<<idShift-1)
	if from >= maxLoads {
		s.fail(fmt.Sprintf("a message of load %d", from), fmt.Sprintf("one below %d", maxLoads))
		return
	}
	s.latest = from
	switch a := &s.loads[from]; {
	case n == a.next:
		a.next++
		for len(a.ahead)+a.nears > 0 {
			if word, bit := a.bit(a.next); *word&bit != 0 {
				*word, a.nears, a.next = *word&^bit, a.nears-1, a.next+1
				continue
			}
			if _, came := a.ahead[a.next]; !came {
				break
			}
			delete(a.ahead, a.next)
			a.next++
		}
	case !s.early(a, n):
		return
	}
	if s.place.Offset == 0 { // An instance without messages may have reached only some members at the end.
		s.digest ^= uint64(s.place.Instance)
	}
	s.digest = xxh3.HashSeed(payload[:MinSize], s.digest) // The rest is as expected.
	s.place.Offset++
	s.count++
}

func (s *Sequence) unaltered(payload []byte) bool {
	switch {
	case len(payload) != len(s.expected):
		return false
	case s.numberAt > 0:
		return sealed(payload)
	}
	return bytes.Equal(payload[MinSize:], s.expected[MinSize:])
}

// early takes a message that is not the next of its load. It returns false if the message does not count.
func (s *Sequence) early(a *applied, n uint64) bool {
	_, came := a.ahead[n]
	word, bit := a.bit(n)
	near := n-a.next < 64*uint64(len(a.near))
	switch came = came || n < a.next || near && *word&bit != 0; {
	case came && s.repeats:
		s.repeated.Add(1)
		return false
	case came:
		s.fail(fmt.Sprintf("message %d twice", n), "each message once")
		return false
	case !s.callers && (s.ordered || n > a.next+MaxOutstanding):
		s.fail(fmt.Sprintf("message %d", n), fmt.Sprintf("message %d", a.next))
		return false
	case near:
		*word, a.nears = *word|bit, a.nears+1
		return true
	case a.ahead == nil:
		a.ahead = map[uint64]struct{}{}
	}
	a.ahead[n] = struct{}{}
	return true
}

// At says of which instance the next messages are, which makes their positions a part of the digest.
func (s *Sequence) At(in register.Instance) {
	if in <= s.place.Instance {
		s.fail(fmt.Sprintf("instance %d", in), fmt.Sprintf("one after %d", s.place.Instance))
	}
	s.place = tob.Position{Instance: in}
	s.instance.Store(uint64(in))
}

// Show lets others see, by Count, what was added.
func (s *Sequence) Show() {
	s.shown.Store(s.count)
	s.loads[s.latest].shown.Store(s.loads[s.latest].next)
}

// Has reports whether a message was added before the last call of Show. It may not know yet of messages that
// came with those of another load, or out of order.
func (s *Sequence) Has(payload []byte) bool {
	number := numberIn(payload[s.numberAt:])
	from := number >> idShift
	return from < maxLoads && number&(1<<idShift-1) < s.loads[from].shown.Load()
}

// Count returns how many messages were added up to the last call of Show.
func (s *Sequence) Count() uint64 { return s.shown.Load() }

// Save returns the state for the image of a machine, and Load reads it. Both follow the rule of Add. The
// messages of each load must have come in order.
func (s *Sequence) Save() (image []byte) {
	for _, n := range s.numbers() {
		image = binary.LittleEndian.AppendUint64(image, *n)
	}
	return image
}

// Load replaces the state by one of Save.
func (s *Sequence) Load(image io.Reader) error {
	for _, n := range s.numbers() {
		if err := binary.Read(image, binary.LittleEndian, n); err != nil {
			return err
		}
	}
	return nil
}

func (s *Sequence) numbers() []*uint64 {
	all := []*uint64{&s.count, &s.digest}
	for i := range s.loads {
		all = append(all, &s.loads[i].next)
	}
	return all
}

// Err returns the first mistake in what was added, nil if there is none.
func (s *Sequence) Err() error {
	if err := s.err.Load(); err != nil {
		return *err
	}
	return nil
}

func (s *Sequence) fail(came, expected string) {
	s.Fail(&DeliveryError{Process: s.process, Position: s.place, Came: came, Expected: expected})
}

// Fail notes that something is wrong with what the member applies. The first error counts.
func (s *Sequence) Fail(err error) { s.err.CompareAndSwap(nil, &err) }

// whole checks, when nothing is applied any more, that count messages were, and none is missing. It returns
// the digest.
func (s *Sequence) whole(count uint64) (string, error) {
	if err := s.Err(); err != nil {
		return "", err
	}
	missing := 0
	for i := range s.loads {
		missing += len(s.loads[i].ahead) + s.loads[i].nears
	}
	if s.count != count || missing > 0 {
		return "", &DeliveryError{
			Process: s.process, Position: s.place,
			Came:     fmt.Sprintf("the last of %d messages, %d of them out of order", s.count, missing),
			Expected: fmt.Sprintf("the last of %d, and none missing", count),
		}
	}
	return fmt.Sprintf("%016x", s.digest), nil
}
