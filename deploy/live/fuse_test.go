//go:build hunt && linux

package live

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// The requests of FUSE that a loop device causes, from linux/fuse.h.
const (
	fuseLookup      = 1
	fuseForget      = 2
	fuseGetattr     = 3
	fuseOpen        = 14
	fuseRead        = 15
	fuseWrite       = 16
	fuseRelease     = 18
	fuseFsync       = 20
	fuseInit        = 26
	fuseInterrupt   = 36
	fuseBatchForget = 42
)

const (
	diskBytes      = 1 << 30
	mostWriteBytes = 1 << 20
	rootNode       = 1
	diskNode       = 2
)

// drive shows a disk as a file of FUSE. A loop device over that file passes on each write and each flush.
//
// This process must never use the file, nor be in a mount namespace with a file system on it. At its end it
// would wait for its own answers.
type drive struct {
	path string

	mu     sync.Mutex // It is held during a request.
	disk   *disk
	opened int
	// changed is called after each write, and before each flush. The drive stands still meanwhile.
	changed func()
}

func newDrive(t *testing.T) *drive {
	t.Helper()
	device, err := unix.Open("/dev/fuse", unix.O_RDWR|unix.O_CLOEXEC, 0)
	need(t, "FUSE", err)
	dir := t.TempDir()
	options := fmt.Sprintf("fd=%d,rootmode=%o,user_id=0,group_id=0", device, unix.S_IFDIR)
	need(t, "FUSE", unix.Mount("drive", dir, "fuse", 0, options))
	d, ended := &drive{path: filepath.Join(dir, "disk")}, make(chan error)
	go func() { ended <- errors.Join(d.serve(device), unix.Close(device)) }()
	t.Cleanup(func() {
		require.NoError(t, unix.Unmount(dir, unix.MNT_DETACH))
		require.NoError(t, <-ended)
	})
	return d
}

// insert waits until the kernel has let go of the last disk.
func (d *drive) insert(t *testing.T, next *disk) {
	t.Helper()
	require.NoError(t, await(func() (bool, error) {
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.opened == 0 {
			d.disk, d.changed = next, func() {}
		}
		return d.opened == 0, nil
	}))
}

// after calls do at the nth write or flush from now on.
func (d *drive) after(n int, do func(*disk)) {
	d.afterSign(func(*disk) bool { return true }, n, do)
}

// afterSign is after, but counts from the first write or flush at which the disk shows a sign.
func (d *drive) afterSign(shows func(*disk) bool, n int, do func(*disk)) {
	d.mu.Lock()
	defer d.mu.Unlock()
	shown := false
	d.changed = func() {
		shown = shown || shows(d.disk)
		if !shown {
			return
		}
		n--
		if n == 0 {
			do(d.disk)
		}
	}
}

// now calls do at once, in place of the function that waits for a change.
func (d *drive) now(do func(*disk)) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.changed = func() {}
	do(d.disk)
}

// serve answers requests until the file system is unmounted.
func (d *drive) serve(device int) error {
	const headerBytes = 40
	order, request := binary.NativeEndian, make([]byte, mostWriteBytes+os.Getpagesize())
	for {
		n, err := unix.Read(device, request)
		switch {
		case errors.Is(err, unix.EINTR), errors.Is(err, unix.ENOENT):
			continue
		case errors.Is(err, unix.ENODEV), errors.Is(err, unix.ECONNABORTED):
			return nil
		case err != nil:
			return err
		}
		kind, id, node := order.Uint32(request[4:]), order.Uint64(request[8:]), order.Uint64(request[16:])
		if kind == fuseForget || kind == fuseBatchForget || kind == fuseInterrupt {
			continue // They have no answer.
		}
		body, failure := d.answer(kind, node, request[headerBytes:n])
		// The write fails only if nobody waits for the answer any more.
		_, _ = unix.Write(device, pack(uint32(16+len(body)), -int32(failure), id, body))
	}
}

func (d *drive) answer(kind uint32, node uint64, in []byte) ([]byte, unix.Errno) {
	d.mu.Lock()
	defer d.mu.Unlock()
	const validSeconds, bigWrites, maxPages, directIO = uint64(3600), 1 << 5, 1 << 22, 1
	order := binary.NativeEndian
	switch kind {
	case fuseInit: // Version 7.28.
		return pack([]uint32{7, 28, 0, bigWrites | maxPages, 0, mostWriteBytes, 1},
			uint16(mostWriteBytes/os.Getpagesize()), [34]byte{}), 0
	case fuseLookup:
		return pack([]uint64{diskNode, 0, validSeconds, validSeconds, 0}, attributes(diskNode)), 0
	case fuseGetattr:
		return pack([]uint64{validSeconds, 0}, attributes(node)), 0
	case fuseOpen:
		d.opened++
		return pack(uint64(0), []uint32{directIO, 0}), 0
	case fuseRelease:
		d.opened--
		return nil, 0
	case fuseRead:
		return d.disk.read(int64(order.Uint64(in[8:])), int(order.Uint32(in[16:]))), 0
	case fuseWrite:
		data := in[40:]
		d.disk.write(int64(order.Uint64(in[8:])), data)
		d.changed()
		return pack([]uint32{uint32(len(data)), 0}), 0
	case fuseFsync:
		d.changed()
		d.disk.flush()
		return nil, 0
	}
	return nil, unix.ENOSYS
}

// attributes is a struct fuse_attr.
func attributes(node uint64) []byte {
	size, mode := uint64(diskBytes), uint32(unix.S_IFREG|0o600)
	if node == rootNode {
		size, mode = 0, unix.S_IFDIR|0o700
	}
	return pack([6]uint64{node, size}, [10]uint32{3: mode, 4: 1})
}

func pack(fields ...any) (packed []byte) {
	for _, f := range fields {
		packed, _ = binary.Append(packed, binary.NativeEndian, f) // Each has a fixed size.
	}
	return packed
}
