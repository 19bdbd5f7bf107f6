package main

import (
	"io"
	"net"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"github.com/stretchr/testify/require"
	etcdraft "go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
)

// farSetup is that of the first member, whose follower at an address is a long round trip away.
func farSetup(follower string) bench.Setup {
	return bench.Setup{
		Addresses: []string{"127.0.0.1:0", follower}, Outstanding: 1,
		Suspicion: time.Second, RoundTrip: 200 * time.Millisecond,
	}
}

// silentFollower returns the address of a follower that reads one connection, and answers nothing.
func silentFollower(t *testing.T) string {
	t.Helper()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, listener.Close()) })
	go func() {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		_, _ = io.Copy(io.Discard, conn)
		_ = conn.Close()
	}()
	return listener.Addr().String()
}

// Over a long round trip, hashicorp/raft sends an RPC for each millisecond before the first answer comes.
func TestHashicorpFillsALongRoundTrip(t *testing.T) {
	s := farSetup(silentFollower(t))
	m := &hashicorpMember{collector: newCollector(s)}
	require.NoError(t, m.open(s, hashicorpSystem{memory: true}))
	t.Cleanup(func() { require.NoError(t, m.Close()) })
	transport := m.closers[0].(raft.Transport)
	pipeline, err := transport.AppendEntriesPipeline(hashicorpID(1), raft.ServerAddress(s.Addresses[1]))
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, pipeline.Close()) })
	go func() { // A full pipeline blocks until its first RPC fails, which then ends it.
		select {
		case <-pipeline.Consumer():
			_ = pipeline.Close()
		case <-t.Context().Done():
		}
	}()
	for sent := range s.RoundTrip.Milliseconds() {
		_, err := pipeline.AppendEntries(&raft.AppendEntriesRequest{}, &raft.AppendEntriesResponse{})
		require.NoError(t, err, "the pipeline was full after %d RPCs", sent)
	}
}

// unansweredAppends returns how many proposals of a size etcd/raft sends before its follower answers.
func unansweredAppends(t *testing.T, s bench.Setup, proposals, size int) int {
	t.Helper()
	c := etcdConfig(s)
	c.Storage = newEtcdStorage(etcdVoters(len(s.Addresses)))
	c.AsyncStorageWrites = true
	leader, err := etcdraft.NewRawNode(c)
	require.NoError(t, err)
	require.NoError(t, leader.Campaign())
	for _, answer := range []raftpb.MessageType{raftpb.MsgPreVoteResp, raftpb.MsgVoteResp} {
		term := leader.Status().Term
		if answer == raftpb.MsgPreVoteResp {
			term++
		}
		for _, voter := range etcdVoters(len(s.Addresses)) {
			require.NoError(t, leader.Step(raftpb.Message{Type: answer, From: voter, To: 1, Term: term}))
		}
	}
	require.NoError(t, leader.Step(raftpb.Message{
		Type: raftpb.MsgAppResp, From: 2, To: 1, Term: leader.Status().Term, Index: 2,
	}))
	for range proposals {
		require.NoError(t, leader.Propose(make([]byte, size)))
	}
	return leader.Status().Progress[2].Inflights.Count()
}

// Over a long round trip, etcd/raft sends each of 16,000 proposals a second at once.
func TestEtcdFillsALongRoundTrip(t *testing.T) {
	s := farSetup("")
	proposals := int(16000 * s.RoundTrip.Seconds())
	require.Equal(t, proposals, unansweredAppends(t, s, proposals, 128))
}

// On a thin link, etcd/raft fills the round trip, and its heartbeats pass the queue before an election.
func TestEtcdBoundsTheQueueOfAThinLink(t *testing.T) {
	const size, bytesPerSecond = 4096, 2_500_000
	s := farSetup("")
	s.Bandwidth = 8 * bytesPerSecond
	onLink := float64(unansweredAppends(t, s, 1024, size)*size) / bytesPerSecond
	require.Greater(t, onLink, s.RoundTrip.Seconds())
	require.Less(t, onLink, s.Suspicion.Seconds()/2)
}
