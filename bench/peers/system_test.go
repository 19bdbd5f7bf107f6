package main

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
)

// TestMain lets the tests start this program as the command does: as a child that measures.
func TestMain(m *testing.M) {
	if bench.IsChild() {
		os.Exit(serveChild())
	}
	os.Exit(m.Run())
}

// TestConformance has each system carry messages, with forced writes, and of callers without. Package bench
// checks that all members have the same sequence, with each message once.
func TestConformance(t *testing.T) {
	for _, system := range systems() {
		for _, fsync := range []bool{true, false} {
			if !has(system, fsync) {
				continue
			}
			t.Run(system.Name()+", fsync "+onOff(fsync), func(t *testing.T) {
				load := bench.Setting{Processes: members, InProcess: true, Outstanding: 16, Size: 40}
				load.Fsync, load.Callers = fsync, !fsync
				r, err := bench.Measure(t.Context(), bench.Config{
					Settings: []bench.Setting{under(load, system.Name())},
					Duration: 10 * time.Millisecond, Repeat: 1, Dir: t.TempDir(),
				}, "")
				require.NoError(t, err)
				require.Positive(t, r.Messages)
				require.GreaterOrEqual(t, r.Delivered, uint64(r.Messages))
				require.NotEmpty(t, r.Latencies)
				require.NotEmpty(t, system.Settings(fsync))
				for _, v := range versions(system) {
					require.NotContains(t, v, "unknown")
				}
			})
		}
	}
}

// TestServed has all systems but Paxon, which package bench has.
func TestServed(t *testing.T) {
	all := served()
	require.Len(t, all, len(systems())-2)
	for _, s := range all {
		info := s.(bench.Described).Describe()
		require.NotEmpty(t, info.Title)
		require.NotEmpty(t, info.Settings[0])
		require.Equal(t, info.Name == "hashicorp-memory", info.Settings[1] == "")
	}
}

// A system that takes any number of members runs with five, on limited links.
func TestFiveMembersOnLimitedLinks(t *testing.T) {
	for _, name := range []string{"etcd", "etcd-ready", "hashicorp-memory"} {
		r, err := bench.Measure(t.Context(), bench.Config{
			Settings: []bench.Setting{
				{System: name, Processes: 5, InProcess: true, Bandwidth: 20e6, Size: 1000, Outstanding: 4},
			},
			Duration: 10 * time.Millisecond, Repeat: 1, Dir: t.TempDir(),
		}, "")
		require.NoError(t, err, name)
		require.Greater(t, r.Traffic.Busiest, 2.0, "%s: a majority has each message", name)
	}
}

// TestHas has both modes for all but what writes nothing.
func TestHas(t *testing.T) {
	var unforced []string
	for _, system := range systems() {
		require.True(t, has(system, false), system.Name())
		if !has(system, true) {
			unforced = append(unforced, system.Name())
		}
	}
	require.Equal(t, []string{"hashicorp-memory"}, unforced)
}

func TestChosen(t *testing.T) {
	found, err := chosen([]string{"etcd", "paxon"})
	require.NoError(t, err)
	require.Equal(t, []System{etcdSystem{}, paxonSystem{}}, found)
	_, err = chosen([]string{"paxon", "zab"})
	require.ErrorContains(t, err, "--systems zab: expected some of [paxon paxon-defaults etcd")
	_, err = chosen(nil)
	require.ErrorContains(t, err, "none given")
}

// TestReads has each system that reads take reads and writes of callers, at all members if it can.
func TestReads(t *testing.T) {
	readers := 0
	for _, system := range served() {
		info := system.(bench.Described).Describe()
		if !info.Reads {
			continue
		}
		readers++
		t.Run(info.Name, func(t *testing.T) {
			load := bench.Setting{
				Processes: members, InProcess: true, Outstanding: 16, Callers: true, Size: 64,
				Mix: bench.Mix{Reads: 50, Keys: 2},
			}
			if info.Anywhere {
				load.At = bench.AtAll
			}
			r, err := bench.Measure(t.Context(), bench.Config{
				Settings: []bench.Setting{under(load, info.Name)},
				Duration: 50 * time.Millisecond, Repeat: 1, Dir: t.TempDir(),
			}, "")
			require.NoError(t, err)
			answered := map[bench.Kind]bool{}
			for _, l := range r.ByPlace {
				answered[l.Kind] = true
			}
			require.Equal(t, map[bench.Kind]bool{bench.Read: true, bench.Delivered: true}, answered)
		})
	}
	require.Equal(t, 6, readers)
}
