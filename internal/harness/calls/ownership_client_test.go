package calls_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"iter"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// clients is one process, and each kind of client of its HTTP API. It runs in real time.
type clients struct {
	t      *testing.T
	ctx    context.Context
	n      *node.Node
	c      *client.Client
	group  *client.Group
	quorum *client.Quorum
}

// openClients overwrites what the constructors have got.
func openClients(t *testing.T) *clients {
	t.Helper()
	s := &clients{t: t, ctx: t.Context(), n: nodetest.New(t, nodetest.Config{Processes: 1}).Node(1)}
	server := httptest.NewTLSServer(api.New(s.n))
	t.Cleanup(server.Close)
	options := client.Options{TLS: &tls.Config{RootCAs: x509.NewCertPool(), NextProtos: []string{"http/1.1"}}}
	options.TLS.RootCAs.AddCert(server.Certificate())
	s.c = must(client.NewWith(server.URL, options))
	t.Cleanup(s.c.Close)
	processes := []*client.Client{s.c}
	s.group = must(client.NewGroup(processes, nil))
	s.quorum = must(client.NewQuorum(processes, 0, anyKey{}))
	overwrite(options)
	clear(processes)
	return s
}

func (s *clients) view() any {
	var payloads [][]byte
	for d, err := range s.c.Deliveries(s.ctx, tob.Position{}, false) {
		require.Equal(s.t, text, string(must(d, err).Payload))
		payloads = append(payloads, d.Payload)
	}
	return []any{payloads, must(s.n.Configuration(s.ctx))}
}

func (s *clients) serve() { must(s.c.Broadcast(s.ctx, []byte(text))) }

func (s *clients) message() tob.Broadcast {
	return tob.Broadcast{Client: must(s.c.NewClient(s.ctx)), Sequence: 1, Payload: []byte(text)}
}

// streams overwrites a message while it is in the buffer of a stream, and returns the answers.
func (s *clients) streams(send func(*client.Stream, []byte, process.Signature) error) any {
	m, signature := s.message(), anyKey{}.Sign(nil)
	stream := must(s.c.ShortStream(s.ctx, m.Client))
	defer stream.Close()
	require.NoError(s.t, send(stream, m.Payload, signature))
	overwrite(m, signature)
	require.NoError(s.t, stream.CloseSend())
	answers := must(stream.ReceiveBatch(nil))
	require.Equal(s.t, tob.Delivered, answers[0].Status)
	return answers
}

func sendPlain(stream *client.Stream, payload []byte, _ process.Signature) error {
	return stream.Send(1, payload)
}

// reads overwrites each delivery before it takes the next, which must be whole.
func (s *clients) reads(deliveries iter.Seq2[client.Delivery, error]) any {
	s.serve()
	count := 0
	for d, err := range deliveries {
		require.Equal(s.t, text, string(must(d, err).Payload))
		overwrite(d)
		count++
	}
	require.Greater(s.t, count, 1)
	return nil
}

var clientTrials = map[string]func(s *clients) any{
	"client.Client.Status":  func(s *clients) any { return must(s.c.Status(s.ctx)) },
	"client.Client.Members": func(s *clients) any { return must(s.c.Members(s.ctx)) },
	"client.Client.Edit": func(s *clients) any {
		e := client.Edit{Add: []process.ID{1}}
		return []any{e, must(s.c.Edit(s.ctx, e))}
	},
	"client.Client.Call": func(s *clients) any {
		var answer json.RawMessage
		require.NoError(s.t, s.c.Call(s.ctx, http.MethodGet, "/v1/members", nil, &answer))
		return answer
	},
	"client.Quorum.Call": func(s *clients) any {
		var answer json.RawMessage
		require.NoError(s.t, s.quorum.Call(s.ctx, http.MethodGet, "/v1/members", nil, &answer))
		return answer
	},
	"client.NoQuorumError": func(s *clients) any {
		ended, cancel := context.WithCancel(s.ctx)
		cancel()
		_, err := s.quorum.Cluster(ended)
		require.ErrorAs(s.t, err, new(*client.NoQuorumError))
		return err
	},

	"client.Client.Broadcast": func(s *clients) any {
		m := s.message()
		must(s.c.Broadcast(s.ctx, m.Payload))
		return m
	},
	"client.Client.BroadcastAs": func(s *clients) any {
		m := s.message()
		must(s.c.BroadcastAs(s.ctx, m))
		return m
	},
	"client.Client.BroadcastSigned": func(s *clients) any {
		m, signature := s.message(), anyKey{}.Sign(nil)
		must(s.c.BroadcastSigned(s.ctx, m, signature))
		return []any{m, signature}
	},
	"client.Quorum.BroadcastAs": func(s *clients) any {
		m := tob.Broadcast{Client: must(s.quorum.NewClient(s.ctx)), Sequence: 1, Payload: []byte(text)}
		must(s.quorum.BroadcastAs(s.ctx, m))
		return m
	},

	"client.Stream.Send":         func(s *clients) any { return s.streams(sendPlain) },
	"client.Stream.ReceiveBatch": func(s *clients) any { return s.streams(sendPlain) },
	"client.Stream.SendSigned": func(s *clients) any {
		return s.streams(func(stream *client.Stream, payload []byte, signature process.Signature) error {
			return stream.SendSigned(1, payload, signature)
		})
	},

	"client.Client.Deliveries": func(s *clients) any {
		return s.reads(s.c.Deliveries(s.ctx, tob.Position{}, false))
	},
	"client.Group.Deliveries": func(s *clients) any {
		return s.reads(s.group.Deliveries(s.ctx, tob.Position{}, false))
	},
	"client.Quorum.Deliveries": func(s *clients) any {
		return s.reads(s.quorum.Deliveries(s.ctx, tob.Position{}, false))
	},
}

func TestAClientSharesNothing(t *testing.T) {
	for name, call := range clientTrials {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openClients(t)
			s.serve()
			try(t, s, call)
		})
	}
}
