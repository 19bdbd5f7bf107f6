package node

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node/link"
	"paxon/process"
	"paxon/tob"
)

// A process restarts with an empty directory. It stops, with the reason and what to do, and the others go on.
// So does a crash-stop process, which must not restart at all.
func TestLostDirectory(t *testing.T) {
	t.Parallel()
	for _, variant := range []string{"fall+spring", "crash-stop"} {
		t.Run(variant, func(t *testing.T) { testLostDirectory(t, variant) })
	}
}

func testLostDirectory(t *testing.T, variant string) {
	t.Helper()
	c := newCluster(t, 3, variant, nil)
	c.open()
	c.load("before", 2, 5)
	c.close(3)
	require.NoError(t, os.RemoveAll(c.configs[3].Dir))
	c.open(3)
	lost := c.nodes[3]
	delete(c.nodes, 3)
	advice := map[string]string{"fall+spring": "members replace 3", "crash-stop": "leave it down"}[variant]
	refused(t, c.ctx.Done(), lost, "p3 has come with the directory", advice)
	c.load("after", 2, 5)
}

// The same happens with Registers. The process is then replaced.
func TestRegistersLostDirectory(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, nil)
	c.fill(100, "a")
	c.close(3)
	require.NoError(t, os.RemoveAll(c.dir+"/p3"))
	c.open(3)
	lost := c.running[3]
	delete(c.running, 3)
	refused(t, c.ctx.Done(), lost, "p3 has come with the directory", "paxon kv members replace 3 ")
	c.open(4)
	addresses := map[process.ID]string{4: c.relays[4].Address()}
	require.NoError(t, c.running[1].Reconfigure(c.ctx, []process.ID{1, 2, 4}, addresses))
	c.close(1)
	c.holds(4, "a")
}

// With Winter the registers are in memory, and the directory only tells that the process has run before. If
// it forgot that, it would take its empty copies for valid ones.
func TestLostDirectoryOfWinter(t *testing.T) {
	c := newRegistersCluster(t, func(c *RegistersConfig) { c.Registers = "winter" })
	c.fill(100, "a")
	c.close(3)
	c.open(3)
	_, err := c.running[3].Change(c.ctx, "k", caspaxos.Set{Value: []byte("v")})
	require.NoError(t, err)
	c.close(3)
	require.NoError(t, os.RemoveAll(c.dir+"/p3"))
	c.open(3)
	lost := c.running[3]
	delete(c.running, 3)
	refused(t, c.ctx.Done(), lost, "p3 has come with the directory")
}

// stops is a process that stops by itself.
type stops interface {
	Done() <-chan struct{}
	Close() error
}

// refused waits until a process stops because its peers have refused its directory, and checks the error.
func refused(t *testing.T, late <-chan struct{}, lost stops, words ...string) {
	t.Helper()
	directory := disowned(t, late, lost, words...)
	require.ErrorContains(t, directory, directory.Directory)
	var refused *link.RefusedError
	require.ErrorAs(t, directory, &refused)
	require.True(t, refused.Unknown)
}

// disowned waits until a process stops because of a wrong directory, and checks the error.
func disowned(t *testing.T, late <-chan struct{}, lost stops, words ...string) *LostDirectoryError {
	t.Helper()
	select {
	case <-lost.Done():
	case <-late:
		require.Fail(t, "it goes on")
	}
	err := lost.Close()
	var directory *LostDirectoryError
	require.ErrorAs(t, err, &directory)
	for _, word := range words {
		require.ErrorContains(t, err, word)
	}
	return directory
}

// A store is set up anew with the same files. Later p3 starts on its directory of the first one.
func TestALeftoverStopsNoOtherRegisters(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, nil)
	c.fill(100, "first")
	c.close(1, 2, 3)
	first := c.dir
	c.dir += "/second"
	c.open(1, 2, 3)
	c.fill(100, "second")
	c.close(1, 2, 3)
	c.dir = first
	c.open(3)
	c.dir += "/second"
	c.open(1)
	refuses := func() bool { return strings.HasPrefix(c.running[1].Vitals().Links.Refusal, "p3 does not") }
	require.Eventually(t, refuses, guard, time.Millisecond)
	c.open(2)
	refused(t, c.ctx.Done(), c.running[3], "p3 has come with the directory")
	c.holds(1, "second")
}

// Only a peer of an earlier build gives an emptied process the configuration that names its first directory.
func TestAProcessStopsIfAConfigurationNamesAnotherDirectory(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, "fall+spring", nil)
	c.open()
	emptied := c.nodes[1]
	delete(c.nodes, 1)
	named := tob.Configuration{Members: []process.ID{1}, Homes: []tob.Home{{Process: 1, Directory: "first"}}}
	silent := make(chan bool, 1)
	emptied.Post(func() {
		emptied.shunImpostors(&named)
		silent <- emptied.loop.Network.Ignores(2)
	})
	require.True(t, <-silent, "it sends nothing in the rest of the iteration")
	<-emptied.Done()
	err := emptied.Close()
	require.ErrorAs(t, err, new(*LostDirectoryError))
	require.ErrorContains(t, err, "paxon members replace 1")
}
