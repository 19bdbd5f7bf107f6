package inquiry

import (
	"context"
	"encoding/json"
	"maps"
	"sync"
	"time"

	"paxon/internal/settings"
	"paxon/node/secure"
	"paxon/process"
)

const (
	// MostWait is the longest that a process waits for the answers of its peers. On a full link, a question
	// waits for seconds behind other packets.
	MostWait = 10 * time.Second
	// describeTime bounds the making of one answer.
	describeTime = 2 * time.Second
	// maxAnswer bounds the status of one process, and maxAnswers those of all peers together. A client takes
	// 1 MiB.
	maxAnswer, maxAnswers = 128 << 10, 768 << 10
)

// Packet is a question, or the answer to all questions up to its number.
type Packet struct {
	Number uint64
	Status string // JSON, as /v1/status has it. It is empty in a question.
}

// WireTag makes Packet an added type.
func (Packet) WireTag() uint16 { return 3030 }

// Describe returns the status of this process, as a value for encoding/json.
type Describe func(ctx context.Context) (any, error)

// Host is what a Desk needs of its process.
type Host struct {
	// Peers returns the connected peers that answer questions.
	Peers func() []process.ID
	// Send sends a packet, which may be lost. It must not wait.
	Send func(to process.ID, p Packet)
	// Go runs a function on a goroutine of the process. Its context ends with the process.
	Go func(func(ctx context.Context))
}

// Desk asks and answers for one process. It is safe for concurrent use.
type Desk struct {
	mu       sync.Mutex
	host     *Host // Nil while the process neither asks nor answers.
	describe Describe
	settings map[string]string
	files    *secure.Watch // Of the links.

	number uint64                // Of the last question of this process.
	calls  map[uint64]*call      // Those that wait for answers, by their number.
	asked  map[process.ID]uint64 // The last question of each peer for which an answer is being made.
}

// call is a question to all peers.
type call struct {
	awaited map[process.ID]bool
	answers map[process.ID]json.RawMessage
	bytes   int
	whole   chan struct{} // Closed when no peer is awaited any more.
}

// NewDesk returns a Desk that has no peers until Open.
func NewDesk() *Desk {
	return &Desk{settings: map[string]string{}, calls: map[uint64]*call{}, asked: map[process.ID]uint64{}}
}

// Open lets the desk ask and answer.
func (d *Desk) Open(h Host) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.host = &h
}

// DescribeBy replaces the function that describes this process.
func (d *Desk) DescribeBy(describe Describe) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.describe = describe
}

// Describe returns the status that a peer would get. DescribeBy must have been called.
func (d *Desk) Describe(ctx context.Context) (any, error) {
	d.mu.Lock()
	describe := d.describe
	d.mu.Unlock()
	return describe(ctx)
}

// Compare adds the fields of a struct to the settings that "paxon status" compares between processes, by
// their names in YAML. None of them may be a credential, or the path of one.
func (d *Desk) Compare(of any) {
	d.mu.Lock()
	defer d.mu.Unlock()
	maps.Copy(d.settings, settings.Values(of))
}

// Secure tells which files the links use. They are nil without TLS.
func (d *Desk) Secure(files *secure.Watch) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.files = files
}

// Profile is the part of a status that should be the same at all processes.
type Profile struct {
	Trust    *secure.Trust     `json:"tls,omitempty"`
	Settings map[string]string `json:"settings,omitempty"`
}

// Profile returns what Compare and Secure have told.
func (d *Desk) Profile() Profile {
	d.mu.Lock()
	defer d.mu.Unlock()
	return Profile{Trust: d.files.Trust(), Settings: maps.Clone(d.settings)}
}

// Ask returns the status of each peer that answers within a time, and at most within MostWait.
func (d *Desk) Ask(ctx context.Context, within time.Duration) map[process.ID]json.RawMessage {
	number, c := d.begin()
	if c == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, min(within, MostWait))
	defer cancel()
	select {
	case <-c.whole:
	case <-ctx.Done():
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.calls, number)
	return c.answers
}

// begin sends a question to all peers. The call is nil if there are none.
func (d *Desk) begin() (number uint64, c *call) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.host == nil {
		return 0, nil
	}
	peers := d.host.Peers()
	if len(peers) == 0 {
		return 0, nil
	}
	c = &call{
		awaited: map[process.ID]bool{}, answers: map[process.ID]json.RawMessage{}, whole: make(chan struct{}),
	}
	d.number++
	d.calls[d.number] = c
	for _, p := range peers {
		c.awaited[p] = true
		d.host.Send(p, Packet{Number: d.number})
	}
	return d.number, c
}

// Receive handles a packet of a peer. It never waits for an answer to be made.
func (d *Desk) Receive(from process.ID, p Packet) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.host == nil {
		return
	}
	if p.Status != "" {
		d.hear(from, p)
		return
	}
	_, answering := d.asked[from]
	d.asked[from] = p.Number
	if host := d.host; !answering {
		host.Go(func(ctx context.Context) { d.answer(ctx, host, from) })
	}
}

// hear gives an answer to each call that it is recent enough for. The caller has locked mu.
func (d *Desk) hear(from process.ID, p Packet) {
	status := json.RawMessage(p.Status)
	usable := len(status) <= maxAnswer && json.Valid(status)
	for number, c := range d.calls {
		if number > p.Number || !c.awaited[from] {
			continue
		}
		if usable && c.bytes+len(status) <= maxAnswers {
			c.answers[from] = status
			c.bytes += len(status)
		}
		delete(c.awaited, from)
		if len(c.awaited) == 0 {
			close(c.whole)
		}
	}
}

// answer describes this process to a peer, and again if that has asked anew meanwhile. So a peer costs one
// goroutine at most, and no answer is older than its question.
func (d *Desk) answer(ctx context.Context, host *Host, to process.ID) {
	for again := true; again; {
		d.mu.Lock()
		number := d.asked[to]
		d.mu.Unlock()
		if status, err := d.encoded(ctx); err == nil && len(status) <= maxAnswer {
			host.Send(to, Packet{Number: number, Status: string(status)})
		}
		d.mu.Lock()
		again = d.asked[to] != number
		if !again {
			delete(d.asked, to)
		}
		d.mu.Unlock()
	}
}

func (d *Desk) encoded(ctx context.Context) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, describeTime)
	defer cancel()
	status, err := d.Describe(ctx)
	if err != nil {
		return nil, err
	}
	return json.Marshal(status)
}
