package frame

import (
	"fmt"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/register"
)

// Client identifies a client, which is anything that broadcasts messages in an order of its own. No two
// clients ever have the same identifier. A client may hand one message to several processes: it is still
// delivered once.
type Client struct {
	Process     process.ID          // The process that made the identifier.
	Incarnation process.Incarnation // The incarnation of that process at the time.
	Number      uint64              // Tells the clients of one incarnation apart.
	// Born is nextBatch of that process at the time: no instance below it holds a message of the client.
	// This tells a new client from one that was forgotten.
	Born register.Instance
}

// String writes a client as process.incarnation.number.born, such as "p1.2.0.17".
func (c Client) String() string {
	return fmt.Sprintf("%v.%d.%d.%d", c.Process, c.Incarnation, c.Number, c.Born)
}

// ParseClient reads what Client.String writes.
func ParseClient(s string) (Client, error) {
	fields := strings.Split(strings.TrimPrefix(s, "p"), ".")
	var numbers [4]uint64
	if len(fields) != len(numbers) || !strings.HasPrefix(s, "p") {
		return Client{}, fmt.Errorf("client %q: expected the form p1.2.3.4, as a process names it", s)
	}
	for i, f := range fields {
		bits := 64
		if i == 0 {
			bits = 32
		}
		v, err := strconv.ParseUint(f, 10, bits)
		if err != nil {
			return Client{}, fmt.Errorf("client %q: expected the form p1.2.3.4: %w", s, err)
		}
		numbers[i] = v
	}
	return Client{
		process.ID(numbers[0]), process.Incarnation(numbers[1]), numbers[2],
		register.Instance(numbers[3]),
	}, nil
}

// Broadcast is a message to broadcast: the paper's m. Sequence is 1 for the first message of a
// client and grows by 1.
type Broadcast struct {
	Client   Client
	Sequence uint64
	Payload  []byte
}

// Position is the place of a message in the total order: the instance that delivered it, and how many
// messages this instance delivered before it.
type Position struct {
	Instance register.Instance
	Offset   uint32
}

// Less reports whether p is before q.
func (p Position) Less(q Position) bool {
	return p.Instance < q.Instance || p.Instance == q.Instance && p.Offset < q.Offset
}

// Plus is the position n messages behind p, in the same instance.
func (p Position) Plus(n uint64) Position { return Position{p.Instance, p.Offset + uint32(n)} }

// String writes a position as instance/offset, such as "17/0".
func (p Position) String() string { return fmt.Sprintf("%d/%d", p.Instance, p.Offset) }

// ParsePosition reads what Position.String writes.
func ParsePosition(s string) (Position, error) {
	instance, offset, ok := strings.Cut(s, "/")
	l, err1 := strconv.ParseUint(instance, 10, 64)
	o, err2 := strconv.ParseUint(offset, 10, 32)
	if !ok || err1 != nil || err2 != nil || l == 0 {
		return Position{}, fmt.Errorf("position %q: expected instance/offset, such as 17/0, "+
			"with an instance of at least 1", s)
	}
	return Position{register.Instance(l), uint32(o)}, nil
}

// ClientState is what is known of one client: the sequence of its last delivered message, and the
// position of that.
type ClientState struct {
	Client   Client
	Sequence uint64
	Position Position
}
