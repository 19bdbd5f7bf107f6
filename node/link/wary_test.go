package link

import (
	"bytes"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/tob"
	"paxon/wire"
)

func byzantine(c *Config) { c.Wary = true }

// from is a connection from a host, which leaves the lobby when it is closed.
type from struct {
	net.Conn
	host   string
	lobby  *lobby
	closed bool
}

func (c *from) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(c.host)} }

func (c *from) Close() error {
	c.closed = true
	go c.lobby.leave(c)
	return nil
}

func TestLK5OneHostKeepsNoOtherOut(t *testing.T) {
	l := newLobby(4)
	var flood []*from
	for i := range 5 {
		flood = append(flood, &from{host: "10.0.0.3", lobby: l})
		require.Equal(t, i < 4, l.enter(flood[i]))
	}
	for i, enters := range []bool{true, true, false} {
		require.Equal(t, enters, l.enter(&from{host: "10.0.0.2", lobby: l}))
		require.Equal(t, enters, flood[i].closed)
	}
	require.False(t, l.enter(&from{host: "10.0.0.3", lobby: l}))
}

func TestLK5GreetingsThatWaitForTheDiskKeepTheirPlace(t *testing.T) {
	meeting, written := make(chan struct{}), make(chan struct{})
	p2 := start(t, newRelays(t, 2), 2, func(c *Config) {
		c.Limits.Greetings = 1
		c.Met = func(process.ID, string, Start) error {
			meeting <- struct{}{}
			<-written
			return nil
		}
	})
	defer close(written)
	greetAs(t, 1, p2, 1)
	<-meeting
	dial(t, p2)
	p2.awaitLog(t, "too many connections")
}

func TestLK7GreetingsArePaced(t *testing.T) {
	var a allowance
	now := time.Now()
	for i := range greetBurst + 1 {
		require.Equal(t, i < greetBurst, a.take(now))
	}
	require.True(t, a.take(now.Add(greetEvery)))
	require.False(t, a.take(now.Add(greetEvery)))

	r := newRelays(t, 2)
	p1 := start(t, r, 1, byzantine)
	require.True(t, p1.peer(2).greetings.take(now.Add(time.Hour)))
	start(t, r, 2, nil)
	p1.awaitLog(t, "refused a process", "p2 begins a handshake with p1 more than 10 times a second")
}

func TestLK7BatchesAreShortAndKeepNoBuffer(t *testing.T) {
	c, err := wire.New(wire.Vmihailenco, tob.Forward{}) // A type whose bytes may stay in the buffer.
	require.NoError(t, err)
	many := make([]retransmit.Packet, 3*byzantineBatch)
	for i := range many {
		many[i] = retransmit.Packet{Seq: uint64(i)}
	}
	many[0].Body = tob.Forward{Frames: make([]byte, 2*shareBytes)}
	r := newFrameReader(bytes.NewReader(frames(t, c, many...)), c, 1<<20)
	r.byzantine = true
	for i := range 3 {
		batch, _, err := r.next()
		require.NoError(t, err)
		require.Equal(t, many[i*byzantineBatch:][:byzantineBatch], batch)
		require.False(t, r.shared)
	}
}

func TestLK7ATooLargePacketIsDropped(t *testing.T) {
	_, p1, p2 := pair(t, func(c *Config) { c.Wary, c.Limits.MaxFrame = true, 1000 }, nil)
	p1.Send(2, packet(1, 2000))
	p1.Send(2, packet(2, 10))
	p1.Flush()
	require.Equal(t, received{1, packet(2, 10)}, await(t, p2.received, anything))
	require.EqualValues(t, 1, p1.Stats().Peers[2].Dropped)
}

func TestLK7ListsAreBounded(t *testing.T) {
	type lists struct{ Of [][]byte }
	c := newCodec(t, lists{})
	p2 := start(t, newRelays(t, 2), 2, func(config *Config) {
		config.Wary, config.Codec, config.Limits.MaxFrame = true, c, 2400
	})
	conn := greetAs(t, 1, p2, 1)
	fits := retransmit.Packet{Body: lists{make([][]byte, 100)}}
	_, err := conn.Write(frames(t, c, fits, retransmit.Packet{Body: lists{make([][]byte, 101)}}))
	require.NoError(t, err)
	require.Equal(t, received{1, fits}, await(t, p2.received, anything))
	p2.awaitLog(t, "its data is invalid", "2424 bytes of memory")
}

func TestTheTextsOfAPeerHaveOneLine(t *testing.T) {
	r := newRelays(t, 3)
	p1 := start(t, r, 1, nil)
	start(t, r, 2, func(c *Config) { c.Version = "v1\np1 has lied" })
	p1.awaitConnected(t, 2)
	require.Equal(t, "v1 p1 has lied", p1.Stats().Peers[2].Version)
	require.EqualError(t, p1.refusedBy(&RefusedError{Peer: 2, Address: "a", Reason: "no\n\tp1"}),
		"link: refused by a, where p2 should be: no  p1")
}
