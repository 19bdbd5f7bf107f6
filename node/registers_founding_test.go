package node_test

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/internal/hidden"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
)

// fileEdit is what an operator has changed in the file of a process.
type fileEdit func(c *node.RegistersConfig)

func firstFile(*node.RegistersConfig) {}

func listingPeers(ids ...process.ID) fileEdit {
	return func(c *node.RegistersConfig) {
		c.Peers = map[process.ID]string{}
		for _, id := range ids {
			c.Peers[id] = nodetest.Address(id)
		}
	}
}

func acceptingAt(sets ...[]process.ID) fileEdit {
	return func(c *node.RegistersConfig) {
		c.Prepare = caspaxos.Quorums{Among: []process.ID{1, 2, 3}, Least: 3}
		c.Accept = caspaxos.Quorums{Sets: sets}
	}
}

// refiled is a cluster of registers whose files are edited between starts.
type refiled struct {
	keyed
	file    fileEdit // Of the next start.
	checked error    // What CheckDirectory has said before the last start.
}

func newRefiled(t *testing.T, file fileEdit) *refiled {
	t.Helper()
	c := &refiled{t: t, at: map[process.ID]*node.Registers{}, dir: "first", file: file}
	open := func(of node.RegistersConfig) (_ *node.Registers, err error) {
		of.Dir = c.dir
		c.file(&of)
		c.checked = of.CheckDirectory()
		c.at[of.Process], err = node.OpenRegisters(of)
		return c.at[of.Process], err
	}
	c.Cluster = nodetest.New(t, nodetest.Config{Spares: 2, OpenRegisters: open})
	c.settle()
	return c
}

// takes requires that the stopped p3 starts with a file.
func (c *refiled) takes(file fileEdit) {
	c.t.Helper()
	c.file = file
	c.start(c.dir, 3)
	require.NoError(c.t, c.checked)
}

// refuses requires that the stopped p3 does not start with a file, and names the recorded founding.
func (c *refiled) refuses(file fileEdit, recorded string) {
	c.t.Helper()
	c.file = file
	err := c.TryStart(3)
	require.ErrorAs(c.t, err, new(*storage.AgreedError))
	require.ErrorContains(c.t, err, "belongs to the cluster of "+recorded+", not of")
	require.ErrorAs(c.t, c.checked, new(*storage.AgreedError))
}

func (c *refiled) write() { require.NoError(c.t, c.set(3, 1, time.Second)) }

// unbind stops p3, and leaves its directory as an earlier build would.
func (c *keyed) unbind() {
	c.Stop(3)
	require.NoError(c.t, c.Files(3).Remove("first/agreed.json"))
	require.NoError(c.t, c.Files(3).Remove("first/charter.json"))
}

func (c *refiled) writeAndCollect() {
	c.write()
	_, err := c.at[3].Change(c.t.Context(), "key", caspaxos.Delete{})
	require.NoError(c.t, err)
	c.settle()
	require.Zero(c.t, c.status(3).Copies)
}

func TestRegistersThatHaveVotedRefuseAnotherFounding(t *testing.T) {
	for name, vote := range map[string]func(c *refiled){
		"written":      (*refiled).write,
		"collected":    (*refiled).writeAndCollect,
		"only founded": func(*refiled) {},
		"upgraded, and only promised": func(c *refiled) {
			c.Stop(1, 2)
			c.unbind()
			c.takes(firstFile)
			require.Error(c.t, c.set(3, 1, time.Second))
		},
		"filled by a sweep": func(c *refiled) {
			c.unbind()
			require.NoError(c.t, c.set(1, 1, time.Second))
			c.takes(firstFile)
		},
		"upgraded": func(c *refiled) {
			c.write()
			c.unbind()
			c.takes(firstFile)
		},
		"upgraded with join after a collection": func(c *refiled) {
			c.writeAndCollect()
			c.unbind()
			c.takes(func(of *node.RegistersConfig) { of.Join = true })
		},
		"restored": func(c *refiled) {
			c.Stop()
			c.dir = "restored"
			items := func(yield func(backup.Item, error) bool) {
				yield(backup.Item{Key: "k", Version: 1}, nil)
			}
			c.file = func(of *node.RegistersConfig) {
				require.NoError(c.t, node.RestoreRegisters(*of, items))
			}
			c.start(c.dir, 1, 2, 3)
		},
		"in a change of members": func(c *refiled) {
			c.edit(1, adding([]process.ID{4})) // p4 is down, so the change waits.
			require.NotEmpty(c.t, c.status(3).Configuration.Target)
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newRefiled(t, firstFile)
				vote(c)
				c.PowerFailure(3)
				c.refuses(listingPeers(3), "p1, p2, p3")
				c.refuses(listingPeers(1, 2, 3, 4, 5), "p1, p2, p3")
				c.refuses(acceptingAt([]process.ID{3}), "p1, p2, p3")
				c.takes(func(of *node.RegistersConfig) { of.Peers[2] = nodetest.Address(5) })
			})
		})
	}
}

func TestTheBindingOfRegistersHasFormat1(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const recorded = "p1, p2, p3 (prepare: 3 of [1 2 3]; accept: [[1 2] [3]])"
		c := newRefiled(t, acceptingAt([]process.ID{3}, []process.ID{1, 2}))
		c.write()
		c.Stop(3)
		f, err := c.Files(3).Open("first/agreed.json")
		require.NoError(t, err)
		defer f.Close()
		text, err := io.ReadAll(f)
		require.NoError(t, err)
		require.Contains(t, string(text), `"format": 1,`)
		require.Contains(t, string(text), `"founding": "`+recorded+`"`)

		c.refuses(firstFile, recorded)
		c.takes(acceptingAt([]process.ID{1, 2}, []process.ID{3}))
		c.Stop(3)
		c.takes(func(of *node.RegistersConfig) { of.Join = true })
		c.write()
	})
}

func TestTheFileOfRegistersMayFollowAChangeOfMembers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newRefiled(t, firstFile)
		c.write()
		c.start("first", 4)
		c.edit(2, adding([]process.ID{4}, 1))
		c.Stop(3)
		c.takes(listingPeers(2, 3, 4))
		c.write()
	})
}

// A collection stores the configuration, which overrides a file that was edited under an earlier build.
func TestRegistersAreNotBoundToAFileThatHasNoEffect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newRefiled(t, firstFile)
		c.writeAndCollect()
		c.unbind()
		c.takes(listingPeers(2, 3))
		require.Len(t, c.status(3).Configuration.Acceptors(), 3)
		c.write()
		c.Stop(3)
		c.takes(firstFile)
	})
}

func TestFoundersOfRegistersRefuseQuorumsThatMissTheirOwn(t *testing.T) {
	for _, typo := range []fileEdit{listingPeers(1, 2, 3, 4, 5), acceptingAt([]process.ID{3})} {
		synctest.Test(t, func(t *testing.T) {
			c := newRefiled(t, firstFile)
			c.unbind()
			require.NoError(t, c.set(1, 1, time.Second))
			c.takes(typo)
			require.Contains(t, c.status(3).Links.Peers[1].Problem, "their quorums do not overlap")
			require.Error(t, c.at[3].Ready(t.Context()))
			c.Stop(3)
			c.takes(firstFile)
			c.write()
		})
	}
}

func TestAnUpgradeDoesNotPartRegistersWithDifferentFiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newRefiled(t, firstFile)
		c.write()
		c.settle()
		c.unbind()
		c.takes(listingPeers(1, 2, 3, 4, 5))
		c.write()
		c.settle()
		require.Contains(t, hidden.Get(c.at[1]).Warnings.All()["quorums"], "p3 has other founders or quorums")

		// The manual's way to get rid of the wrong file.
		c.file = firstFile
		c.start("first", 4)
		c.edit(1, adding([]process.ID{4}, 3))
		require.Equal(t, []process.ID{1, 2, 4}, c.status(4).Configuration.Acceptors())
	})
}
