package tables

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// fake is a peer in which everything succeeds at once, or fails.
type fake struct{ failure error }

func (f fake) Open(_ context.Context, p Places, _ Timing) (Group, error) {
	g := Group{Links: NewLinks(), Close: func() error { return nil }}
	for range p.Region {
		g.Clients = append(g.Clients, func(context.Context) error { return f.failure })
	}
	return g, nil
}

func (f fake) OpenStore(context.Context, string) (Store, error) { return f, f.failure }
func (f fake) Fill(context.Context, int, int) error             { return nil }
func (f fake) Close() error                                     { return nil }

func (f fake) Load(_ context.Context, l Load) (Speed, error) {
	return Speed{PerSecond: float64(l.Clients)}, nil
}

// served gives a program that is served here.
func served(t *testing.T, p Peer) (*json.Encoder, *json.Decoder) {
	t.Helper()
	orders, give := io.Pipe()
	take, answers := io.Pipe()
	ended := make(chan error, 1)
	// These pipes have no buffer, so a decoder that stops before a newline would block the writer.
	go func() { ended <- Serve(context.Background(), bufio.NewReader(orders), answers, p) }()
	t.Cleanup(func() {
		_ = give.Close()
		require.NoError(t, <-ended)
	})
	return json.NewEncoder(give), json.NewDecoder(bufio.NewReader(take))
}

func TestServe(t *testing.T) {
	orders, answers := served(t, fake{})
	three := &between{beside().between().Times}
	for _, o := range []order{
		{Do: doLatencies, Between: three, Timing: &Timing{}, Times: &Times{}},
		{Do: doIsolate, Between: three, Timing: &Timing{}, Isolation: &isolation{Process: -1}},
		{Do: doIsolate, Between: three, Timing: &Timing{}, Isolation: &isolation{Process: 2}},
		{Do: doOpen},
		{Do: doFill, Keys: 10},
		{Do: doLoad, Load: &Load{Clients: 7}},
	} {
		require.NoError(t, orders.Encode(o))
		var a reply
		require.NoError(t, answers.Decode(&a))
		require.Empty(t, a.Error, o.Do)
		if o.Load != nil {
			require.EqualValues(t, 7, a.Speed.PerSecond)
		}
	}
}

// What fails, and what cannot be carried out, is answered, and the next order is taken.
func TestServeFailures(t *testing.T) {
	orders, answers := served(t, fake{errors.New("no luck")})
	three := &between{beside().between().Times}
	for _, o := range []order{
		{Do: doLatencies, Between: three, Timing: &Timing{}, Times: &Times{}},
		{Do: doIsolate, Between: three, Timing: &Timing{}, Isolation: &isolation{After: time.Hour}},
		{Do: doOpen},
	} {
		require.NoError(t, orders.Encode(o))
		var a reply
		require.NoError(t, answers.Decode(&a))
		require.Contains(t, a.Error, "no luck", o.Do)
	}
	for _, o := range []order{{Do: "fly"}, {Do: doIsolate}, {Do: doLatencies}, {Do: doFill}, {Do: doLoad}} {
		require.NoError(t, orders.Encode(o))
		var a reply
		require.NoError(t, answers.Decode(&a))
		require.Contains(t, a.Error, "expected one that this program knows")
	}
}
