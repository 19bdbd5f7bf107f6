package image

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/register"
)

// beforeWrites returns fs with a call before each write. An error of the call fails the write.
func beforeWrites(fs vfs.FS, call func() error) vfs.FS {
	return errorfs.Wrap(fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind.ReadOrWrite() == errorfs.OpIsRead {
			return nil
		}
		return call()
	}))
}

// changes returns each kind of change to a store.
func changes(t *testing.T) []func(*Store) error {
	t.Helper()
	from := open(t, vfs.NewMem())
	b := save(t, from, 9, large[:contentBytes])
	write := func(next register.Instance, body []byte) func(*Store) error {
		return func(s *Store) error {
			_, err := s.WriteImage(next, testHead, writing(body))
			return err
		}
	}
	return []func(*Store) error{
		func(s *Store) error { return s.SetHead(small) },
		func(s *Store) error { return s.SetHead(testHead) },
		write(5, large[:contentBytes]),
		write(5, small),
		func(s *Store) error { err, _ := fetch(t, s, from, b, uncut); return err },
		func(s *Store) error { return s.Prune(9, nil) },
	}
}

// content checks all files of a store, and describes them.
func content(t *testing.T, s *Store) string {
	t.Helper()
	require.NotContains(t, strings.Join(names(t, s), " "), durable.TempSuffix)
	text, err := s.Head()
	require.NoError(t, err)
	for _, f := range s.images {
		require.NoError(t, s.ReadImage(f.base, drain))
		text = fmt.Appendf(text, " %#v", f.base)
	}
	return string(text)
}

func TestIM1CrashAtEveryWrite(t *testing.T) {
	fs, rng := vfs.NewCrashableMem(), rand.New(rand.NewPCG(1, 2))
	crash := func(percent int) string {
		return content(t, open(t, fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: percent, RNG: rng})))
	}
	var found []string
	s := open(t, beforeWrites(fs, func() error {
		found = append(found, crash(0), crash(50), crash(100))
		return nil
	}))
	for _, change := range changes(t) {
		before := content(t, s)
		require.NoError(t, change(s))
		after := content(t, s)
		require.NotEqual(t, before, after)
		require.Subset(t, []string{before, after}, found)
		require.Equal(t, after, crash(0))
		found = nil
	}
}

func TestFullDiskAtEveryWrite(t *testing.T) {
	all := changes(t)
	for failing, writes := 1, 1; failing <= writes; failing++ {
		var s *Store
		writes = 0
		s = open(t, beforeWrites(vfs.NewMem(), func() error {
			if s == nil {
				return nil
			}
			s.Newest() // It does not wait for this write.
			if writes++; writes == failing {
				return syscall.ENOSPC
			}
			return nil
		}))
		for _, change := range all {
			before := s.Newest()
			if err := change(s); err != nil {
				require.ErrorIs(t, err, syscall.ENOSPC)
				require.Equal(t, before, s.Newest())
				content(t, s)
				require.NoError(t, change(s))
			}
		}
		requireImage(t, s, s.Newest(), large[:contentBytes])
	}
}
