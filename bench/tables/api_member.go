package tables

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"paxon/bench"
	"paxon/bench/internal/local"
	"paxon/client"
	"paxon/node"
	"paxon/node/api"
	"paxon/register"
	"paxon/tob"
)

// route is a bench.System: Paxon, with a load that uses this route of the HTTP API.
type route string

const (
	streamRoute    route = "stream"
	broadcastRoute route = "broadcast"
)

// closeTime is how long the server of a member waits for requests in progress.
const closeTime = 5 * time.Second

// Systems returns what the processes of the tables api and memory run, for bench.ServeChildWith.
func Systems() []bench.System { return []bench.System{local.System(), streamRoute, broadcastRoute} }

func (r route) Name() string { return "http-" + string(r) }
func (route) Unlisted()      {}

// Open starts a process with its API, and a reader of its deliveries.
func (r route) Open(_ context.Context, s bench.Setup) (bench.Member, error) {
	config, err := s.Node()
	if err != nil {
		return nil, err
	}
	config.DeliverBatch = nil // The reader applies them.
	listener, err := api.Listen("127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	m := &httpMember{route: r, applied: s.Applied, queue: make(chan *bench.Message, s.Outstanding)}
	if m.client, err = client.New("http://" + listener.Addr().String()); err == nil {
		m.node, err = node.Open(config)
	}
	if err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	m.server = api.Serve(m.node, listener)
	m.running, m.stop = context.WithCancel(context.Background())
	m.work.Go(m.read)
	return m, nil
}

// httpMember is a process, and an application that knows only its HTTP API.
type httpMember struct {
	route   route
	node    *node.Node
	server  *api.Server
	client  *client.Client
	applied *bench.Sequence
	running context.Context
	stop    context.CancelFunc
	work    sync.WaitGroup

	// queue has the messages that wait for a sender, or on a stream for their answer.
	queue chan *bench.Message

	// These belong to Submit.
	senders  int
	stream   *client.Stream
	sequence uint64
}

// read applies the deliveries.
func (m *httpMember) read() {
	var in register.Instance
	for batch, err := range m.client.DeliveryBatches(m.running, tob.Position{}, true) {
		if err != nil && m.running.Err() == nil {
			m.applied.Fail(err)
		}
		for _, d := range batch {
			if d.Position.Instance != in {
				in = d.Position.Instance
				m.applied.At(in)
			}
			m.applied.Add(d.Payload)
		}
		m.applied.Show()
	}
}

func (m *httpMember) Leader() (int, error) { return int(m.node.Leader()) - 1, nil }

func (m *httpMember) Settle(ctx context.Context, count uint64) error {
	return bench.Settle(ctx, m.applied, count)
}

func (m *httpMember) Submit(messages []*bench.Message) {
	if m.route == streamRoute {
		m.send(messages)
		return
	}
	for ; m.senders < cap(m.queue); m.senders++ {
		m.work.Go(m.broadcast)
	}
	for _, message := range messages {
		m.queue <- message
	}
}

// broadcast makes one request after the other.
func (m *httpMember) broadcast() {
	for message := m.next(); message != nil; message = m.next() {
		_, err := m.client.Broadcast(m.running, message.Payload)
		message.Finish(err)
	}
}

// next waits for a message of the queue. It returns nil once the member is closed.
func (m *httpMember) next() *bench.Message {
	select {
	case message := <-m.queue: // This costs less than the select below.
		return message
	default:
	}
	select {
	case message := <-m.queue:
		return message
	case <-m.running.Done():
		return nil
	}
}

// send adds messages to the stream, which the first call opens.
func (m *httpMember) send(messages []*bench.Message) {
	if m.stream == nil {
		name, err := m.client.NewClient(m.running)
		if err == nil {
			m.stream, err = m.client.Stream(m.running, name)
		}
		if err != nil {
			bench.Finish(messages, err)
			return
		}
		m.work.Go(m.receive)
	}
	for _, message := range messages {
		m.sequence++
		_ = m.stream.Send(m.sequence, message.Payload) // The answers end with the same error.
		m.queue <- message
	}
	_ = m.stream.Flush() // Likewise.
}

// receive finishes the messages of the stream. The first error ends the load.
func (m *httpMember) receive() {
	defer m.stream.Close()
	var answers []client.Answer
	var done []*bench.Message
	var sequence uint64
	for err := error(nil); err == nil; {
		answers, err = m.stream.ReceiveBatch(answers[:0])
		for _, a := range answers {
			if sequence++; a.Sequence != sequence || a.Status != tob.Delivered {
				err = fmt.Errorf("message %d is %v: expected that %d is delivered",
					a.Sequence, a.Status, sequence)
			}
		}
		for done = done[:0]; len(done) < max(1, len(answers)); {
			message := m.next()
			if message == nil {
				return
			}
			done = append(done, message)
		}
		bench.Finish(done, err)
	}
}

func (m *httpMember) Close() error {
	m.stop()
	m.work.Wait()
	m.client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), closeTime)
	defer cancel()
	return errors.Join(m.node.Close(), m.server.Close(ctx))
}
