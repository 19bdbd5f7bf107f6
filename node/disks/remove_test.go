package disks_test

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/node/disks"
	"paxon/process"
)

// drop forgets and drops the keys below one, and waits for disk 0.
func (e *end) drop(below uint64) {
	e.Forget(below)
	e.Drop(below)
	e.settle()
}

// settle waits until disk 0 has carried out all requests and removals.
func (e *end) settle() {
	for e.read(0, 1000); e.Status()[0].Waiting > 0; {
		runtime.Gosched()
	}
}

// answers reports whether disk 0 answers a read of a key before it answers a later request.
func (e *end) answers(key uint64) (answered bool) {
	e.Read(0, key, func([]process.Block[string]) { answered = true })
	e.read(0, 1000)
	return answered
}

func contentOf(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(content)
}

func TestADroppedBlockIsNeverMissed(t *testing.T) {
	paths := format(t, 1)
	p1, shut := open(t, 1, paths)
	for _, key := range []uint64{1, 2, 5} {
		p1.write(0, key, "v")
	}
	p1.Forget(5)
	p1.Drop(9)
	p1.settle()
	require.NoFileExists(t, filepath.Join(paths[0], "p1", "2"))
	require.Contains(t, contentOf(t, paths[0], "disk.json"), `"format":2`)

	p2, _ := open(t, 2, paths)
	p2.write(0, 2, "late")
	require.False(t, p2.answers(1))
	require.False(t, p2.answers(2))
	require.True(t, p2.answers(3), "p1 never had a block there")
	require.Len(t, p2.read(0, 5), 1, "p1 has not forgotten it")

	p1.write(0, 1, "v") // As if a crash of the disk had undone this removal alone.
	shut()
	p1, _ = open(t, 1, paths)
	p1.drop(5)
	require.NoFileExists(t, filepath.Join(paths[0], "p1", "1"))
	require.False(t, p2.answers(2), "the fence has fallen")
}

func TestTheFormatStaysWhileNoNeededBlockIsDropped(t *testing.T) {
	paths := format(t, 1)
	for _, p := range []process.ID{2, 3} {
		e, _ := open(t, p, paths)
		e.drop(2)
	}
	p1, _ := open(t, 1, paths)
	p1.write(0, 1, "v")
	p1.drop(9)
	require.NoFileExists(t, filepath.Join(paths[0], "p1", "1"))
	require.Contains(t, contentOf(t, paths[0], "disk.json"), `"format":1`)
}

// A directory in the place of a temporary file makes a step fail.
func TestABlockStaysUntilFormatAndFenceAreDurable(t *testing.T) {
	for _, name := range []string{"disk.json", "fence"} {
		paths := format(t, 1)
		p1, _ := open(t, 1, paths)
		p1.write(0, 1, "v")
		require.NoError(t, os.Mkdir(filepath.Join(paths[0], "p1", name+durable.TempSuffix), 0o755))
		p1.Forget(2)
		p1.Drop(2)
		require.ErrorContains(t, (<-p1.reports).err, name)
		require.FileExists(t, filepath.Join(paths[0], "p1", "1"))
	}
}

// p3 has read the block of p1 when p2 drops its own.
func TestADropDuringARead(t *testing.T) {
	paths := format(t, 1)
	p1, _ := open(t, 1, paths)
	p2, _ := open(t, 2, paths)
	p1.write(0, 1, "old")
	p2.write(0, 1, "decided")
	c, fence := config(3, paths), make(chan uint64, 1)
	c.Decode = func(b []byte) (string, error) { p2.drop(2); return string(b), nil }
	c.Post = func(call func()) bool { call(); return true }
	c.Fenced = func(below uint64) { fence <- below }
	p3, err := disks.Open(c)
	require.NoError(t, err)
	defer p3.Close(time.Minute)
	p3.Read(0, 1, func([]process.Block[string]) { fence <- 0 })
	require.EqualValues(t, 2, <-fence)
}

// Damage is a failure of the disk, and its remedy keeps the fence in force.
func TestRemediesKeepTheFence(t *testing.T) {
	for name, remedy := range map[string]string{"p1/fence": "the file floor", "disk.json": `"format":2`} {
		paths := format(t, 1)
		p1, _ := open(t, 1, paths)
		p2, _ := open(t, 2, paths)
		p1.write(0, 1, "v")
		p1.drop(2)
		file, mended := filepath.Join(paths[0], name), contentOf(t, paths[0], "p1", "floor")
		require.NoError(t, os.WriteFile(file, []byte("damaged"), 0o644))
		p2.Read(0, 1, func([]process.Block[string]) { t.Error("it has missed the block") })
		err := (<-p2.reports).err
		require.ErrorContains(t, err, remedy)
		if _, line, ok := strings.Cut(err.Error(), "into the file: "); ok {
			mended = line
		}
		require.NoError(t, os.WriteFile(file, []byte(mended), 0o644))
		require.False(t, p2.answers(1))
	}
}

// A removal that went to the end of the queue with each call would never run on a busy disk.
func TestARemovalKeepsItsPlace(t *testing.T) {
	paths, floor := format(t, 1), make(chan error, 1)
	p1, _ := open(t, 1, paths, decoding(func(string) {
		_, err := os.Stat(filepath.Join(paths[0], "p1", "floor"))
		floor <- err
	}))
	p1.write(0, 2, "v")
	p1.write(0, 1, "v")
	require.NoError(t, os.Rename(paths[0], paths[0]+".away"))
	p1.Read(0, 9, func([]process.Block[string]) {})
	require.Error(t, (<-p1.reports).err) // A failed disk tries only its first request, so the others wait.
	p1.Forget(1)
	p1.Read(0, 2, func([]process.Block[string]) {})
	p1.Forget(2)
	p1.Drop(2)
	require.Equal(t, 3, p1.Status()[0].Waiting)
	require.NoError(t, os.Rename(paths[0]+".away", paths[0]))
	require.NoError(t, <-floor, "the read has overtaken the removal")
	p1.settle()
	require.NoFileExists(t, filepath.Join(paths[0], "p1", "1"))
}

// backlog opens p1 as the only member, on a disk with 100 old blocks of an owner. An unlink takes a second of
// the virtual clock. The function left counts the blocks on the disk.
func backlog(t *testing.T, owner string) (p1 *end, paths []string, left func() int) {
	t.Helper()
	paths = format(t, 1)
	require.NoError(t, os.Mkdir(filepath.Join(paths[0], owner), 0o755))
	for key := range 100 {
		require.NoError(t, os.WriteFile(filepath.Join(paths[0], owner, fmt.Sprint(key)), nil, 0o644))
	}
	p1, _ = open(t, 1, paths, func(c *disks.Config[string]) {
		c.Retry, c.Timeout = time.Second, 30*time.Second
	})
	p1.BeforeUnlink(func() error { <-time.After(time.Second); return nil })
	p1.Share(process.Sharing{Changed: true, Processes: ids{1}, Retired: ids{2}})
	return p1, paths, func() int {
		synctest.Wait()
		names, err := filepath.Glob(paths[0] + "/p?/[0-9]*")
		require.NoError(t, err)
		return len(names)
	}
}

func TestALongRemovalHoldsUpNoRequestAndIsNoHang(t *testing.T) {
	for _, owner := range []string{"p1", "p2"} {
		synctest.Test(t, func(t *testing.T) {
			p1, paths, left := backlog(t, owner)
			p1.Forget(100)
			require.Equal(t, 100, left())
			require.FileExists(t, filepath.Join(paths[0], owner, "fence"))
			p1.write(0, 100, "v")
			require.Len(t, p1.read(0, 100), 1)
			require.Equal(t, 101, left())
			p1.Forget(101)
			<-time.After(101 * time.Second)
			require.Zero(t, left())
			require.Empty(t, p1.reports)
		})
	}
}

func TestARemovalKeepsUpWithFasterWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p1, _, left := backlog(t, "p1")
		p1.Forget(100)
		for key := range uint64(50) {
			require.LessOrEqual(t, left(), 120)
			p1.write(0, 100+key, "v")
			<-time.After(101 * time.Millisecond)
		}
	})
}

func TestASweepKeepsItsLockUntilCloseEndsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p1, paths, left := backlog(t, "p2")
		p1.Forget(100)
		require.Equal(t, 100, left())
		p2, _ := open(t, 2, paths, func(c *disks.Config[string]) { c.Retry = time.Minute })
		p2.Read(0, 100, func(blocks) {})
		require.ErrorAs(t, (<-p2.reports).err, new(*disks.LockedError))
		p1.Close(time.Hour)
		require.Equal(t, 99, left(), "Close waits for the current unlink")
		require.NoError(t, (<-p2.reports).err)
		require.Equal(t, 99, left())
		require.Empty(t, p1.reports)
	})
}

func TestAFailedRemovalIsReportedAndGoesOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p1, _, left := backlog(t, "p1")
		var calls atomic.Int32
		p1.BeforeUnlink(func() error {
			if <-time.After(time.Second); calls.Add(1) <= 3 {
				return syscall.EIO
			}
			return nil
		})
		p1.Forget(100)
		require.ErrorIs(t, (<-p1.reports).err, syscall.EIO)
		require.NoError(t, (<-p1.reports).err)
		require.Equal(t, 99, left(), "the disk works from the first success on")
	})
}

// On a full disk, the removal makes the room that the write needs.
func TestARemovalOutlastsAFailingWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p1, paths, left := backlog(t, "p1")
		p1.Forget(10)
		require.NoError(t, os.Mkdir(filepath.Join(paths[0], "p1", "100.tmp"), 0o755))
		before := left()
		p1.Write(0, 100, "v", func() { t.Error("it has failed") })
		<-time.After(10 * time.Second)
		require.Equal(t, before-10, left())
	})
}

// Disks that are almost full may have no room for the instances up to the next Forget.
func TestBlocksGoOnceALateProcessHasForgottenThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p1, paths, left := backlog(t, "p1")
		p1.Share(process.Sharing{Processes: ids{1, 3}})
		p1.forget(100)
		require.Equal(t, 100, left())
		p3, _ := open(t, 3, paths)
		p3.forget(10)
		<-time.After(time.Minute)
		require.Equal(t, 90, left())
	})
}

func TestARemovalEndsAlthoughABlockHasVanished(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p1, paths, left := backlog(t, "p1")
		p1.Forget(3)
		require.Equal(t, 100, left())
		require.NoError(t, os.Remove(filepath.Join(paths[0], "p1", "1")))
		require.NoError(t, os.WriteFile(filepath.Join(paths[0], "p1", "floor"), nil, 0o644))
		<-time.After(time.Minute)
		require.Equal(t, 97, left())
		require.Empty(t, p1.reports, "a further pass would meet the damaged floor")
	})
}
