//go:build hunt && linux

package live

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

var seed = flag.Uint64("seed", 1, "of the messages, the power cuts and the variant on NFS")

const (
	api = "http://127.0.0.1:7201"
	// Each run begins with an empty file system. It has few cuts, because a young log changes its files most.
	runs, cutsOfRun = 2, 3
	// mostChanges bounds the writes and flushes before a cut. A start takes about a quarter of them.
	mostChanges = 400
	// superblockMiddle is the offset of the second half of ext4's superblock. One checksum covers both.
	// The kernel does not mount a torn one, so no process could be judged on it.
	superblockMiddle = 1024 + 512
	// grace is the time in which a process may still answer after its disk has stopped.
	grace = 100 * time.Millisecond
)

var errLost = errors.New("the deliveries differ from the acknowledged messages")

func TestPowerCutsOfExt4(t *testing.T) {
	format := func(block string) []string {
		return []string{"mkfs.ext4", "-b", block, "-J", "size=16", "-N", "1024", "-E", "nodiscard"}
	}
	powerCuts(t,
		hardware{System: "ext4", Format: format("4096"), SectorBytes: 512},
		hardware{System: "ext4", Format: format("4096"), SectorBytes: 4096, Options: "data=writeback"},
		hardware{System: "ext4", Format: format("1024"), SectorBytes: 512})
}

func TestPowerCutsOfXFS(t *testing.T) {
	format := []string{"mkfs.xfs", "-K"}
	powerCuts(t,
		hardware{System: "xfs", Format: format, SectorBytes: 512},
		hardware{System: "xfs", Format: format, SectorBytes: 4096})
}

// powerCuts finds no loss on any hardware, and does find one if the disk forgets or fdatasync is faked. It
// also fills the file system once.
func powerCuts(t *testing.T, all ...hardware) {
	t.Helper()
	needPrograms(t, all[0].Format[0])
	b := &bench{t: t, drive: newDrive(t), dir: t.TempDir(), random: rand.New(rand.NewPCG(*seed, 0))}
	var empty sectors
	for i, h := range all {
		b.hardware = h
		var err error
		if empty, err = b.format(); i == 0 {
			need(t, "loop devices, and "+h.System+" in the kernel", err)
		}
		require.NoError(t, err)
		for range runs {
			require.NoError(t, b.run(empty), "%+v", h)
		}
		require.NoError(t, b.elections(empty), "%+v", h)
		t.Logf("%+v: so far %d cuts: %d in a start, %d aimed at amendments, %d with direct writes",
			h, b.cuts, b.cutStarts, b.cutAmended, b.cutDirect)
	}

	fillOnce(t, all[0])

	_, err := b.life(empty, fate{cut: never})
	require.ErrorIs(t, err, errLost, "the test does not notice a disk that forgets all")
	b.Lying, err = true, nil
	for try := 0; err == nil && try < 20; try++ { // All cuts of a run may come before its first message.
		err = b.run(empty)
	}
	require.Error(t, err, "the test does not notice a faked fdatasync")
	require.Regexp(t, errLost.Error()+"|is corrupt", err.Error())
	t.Logf("with a faked fdatasync, as expected: %v", err)
}

type digest = [sha256.Size]byte

// bench cuts the power of a machine again and again.
type bench struct {
	hardware
	t      *testing.T
	drive  *drive
	dir    string
	random *rand.Rand

	known    []digest // The messages that were acknowledged or delivered, in their order.
	doubtful []digest // Those without an answer since the last check.

	cuts, cutStarts, cutAmended, cutDirect int
}

func (b *bench) machine(ctx context.Context, task string) *exec.Cmd {
	description, _ := json.Marshal(machine{b.hardware, b.drive.path, b.dir}) // It has only plain values.
	c := inRole(ctx, "machine", task, string(description))
	c.SysProcAttr = &syscall.SysProcAttr{Unshareflags: unix.CLONE_NEWNS}
	return c
}

// format returns a disk with an empty file system that the kernel can mount.
func (b *bench) format() (sectors, error) {
	d := newDisk(b.SectorBytes, sectors{})
	for _, task := range []string{"format", "mount"} {
		b.drive.insert(b.t, d)
		if _, err := output(b.machine(b.t.Context(), task)); err != nil {
			return nil, err
		}
	}
	b.drive.insert(b.t, nil)
	d.flush()
	return d.durable, nil
}

// moment is from when on the changes of the disk count towards a cut.
type moment int

const (
	never      moment = iota
	inStart           // The machine starts.
	inElection        // The process writes an amendment.
	inService         // The deliveries are checked.
)

// fate is the plan of one life of the machine.
type fate struct {
	cut     moment
	changes int   // The power fails after so many writes and flushes.
	sizes   []int // Of the messages.
	spared  int   // So many messages are acknowledged before the moment inService.
	amended bool  // The log must have had amendments by the end of the start.
}

// run draws the fates of some lives.
func (b *bench) run(content sectors) error {
	mixes := [][]int{{0}, {100_000, 300_000}, {0, 5000, 100_000, 300_000}}
	var fates []fate
	for range cutsOfRun {
		f := fate{cut: inService, changes: 1 + b.random.IntN(mostChanges)}
		f.sizes = mixes[b.random.IntN(len(mixes))]
		if b.random.IntN(4) == 0 {
			f.cut = inStart
			f.changes = 1 + f.changes/4
		}
		fates = append(fates, f)
	}
	return b.lives(content, append(fates, fate{cut: never})...)
}

// lives starts each life on what the last one has left.
func (b *bench) lives(content sectors, fates ...fate) (err error) {
	b.known, b.doubtful = nil, nil
	for _, f := range fates {
		content, err = b.life(content, f)
		if err != nil {
			return fmt.Errorf("life %+v: %w", f, err)
		}
	}
	return nil
}

// life starts a machine, and checks its deliveries. With a cut, it then broadcasts until the power fails.
func (b *bench) life(content sectors, f fate) (left sectors, err error) {
	inserted := newDisk(b.SectorBytes, content)
	if b.System == "ext4" {
		inserted.joined = []int64{superblockMiddle}
	}
	b.drive.insert(b.t, inserted)
	var log strings.Builder
	alive, ended := context.WithCancel(b.t.Context())
	defer ended()
	process := b.machine(b.t.Context(), "run")
	process.Stdout, process.Stderr = &log, &log
	require.NoError(b.t, process.Start())
	waited := make(chan struct{})
	go func() {
		_ = process.Wait() // It is killed, or its log says why it has ended.
		close(waited)
		ended()
	}()

	after, tearing := make(chan sectors, 1), rand.New(rand.NewPCG(b.random.Uint64(), 0))
	direct := false
	cutPower := func(d *disk) {
		if len(after) > 0 {
			return
		}
		direct = writesDirectly(process.Process.Pid)
		after <- d.afterCut(tearing, []float64{0.1, 0.5, 0.9, 0.99}[tearing.IntN(4)])
		<-time.After(grace)
		_ = process.Process.Kill() // The disk then goes on, so that the kernel can unmount it.
	}
	messages := rand.New(rand.NewPCG(b.random.Uint64(), 0)) // Timing decides how many there are.
	if f.cut == inStart {
		b.drive.after(f.changes, cutPower)
	}
	if f.cut == inElection {
		b.drive.afterSign(writesAmendment, f.changes, cutPower)
	}
	err = b.check(alive, messages)
	started := err == nil
	if started && f.amended {
		err = b.checkAmended(process.Process.Pid)
	}
	for sent := 0; f.cut != never && err == nil; sent++ {
		if f.cut == inService && sent == f.spared {
			b.drive.after(f.changes, cutPower)
		}
		if sent == f.spared+f.changes { // Without forces, hardly anything reaches the drive.
			if f.cut == inElection && len(after) == 0 {
				err = errNoAmendment
				break
			}
			b.drive.now(cutPower)
		}
		err = b.broadcast(alive, messages, f.sizes[messages.IntN(len(f.sizes))])
	}
	_ = process.Process.Kill()
	wasCut := len(after) > 0
	<-waited
	switch {
	case errors.Is(err, errLost), err != nil && !wasCut, process.ProcessState.Exited():
		return nil, errors.Join(err, fmt.Errorf("the process: %v\n%s", process.ProcessState, &log))
	case wasCut:
		left = <-after
		b.cuts++
		if !started {
			b.cutStarts++
		}
		if f.amended || f.cut == inElection {
			b.cutAmended++
		}
		if direct {
			b.cutDirect++
		}
	}
	return left, nil
}

// broadcast sends a new message of somewhat more than so many bytes.
func (b *bench) broadcast(ctx context.Context, random *rand.Rand, size int) error {
	message := make([]byte, size+16+random.IntN(700))
	for i := range message {
		message[i] = byte(random.Uint32())
	}
	_, err := call(ctx, "POST", api+"/v1/broadcast", string(message))
	if err == nil {
		b.known = append(b.known, sha256.Sum256(message))
	} else {
		b.doubtful = append(b.doubtful, sha256.Sum256(message))
	}
	return err
}

// check waits for the process, and compares its deliveries with the known messages.
func (b *bench) check(ctx context.Context, random *rand.Rand) error {
	err := await(func() (bool, error) {
		_, err := call(ctx, "GET", api+"/readyz", "")
		return err == nil || ctx.Err() != nil, err
	})
	if err == nil {
		err = b.broadcast(ctx, random, 0) // All earlier instances are delivered before it.
	}
	if err != nil {
		return err
	}
	lines, err := call(ctx, "GET", api+"/v1/deliveries?follow=false", "")
	if err != nil {
		return err
	}
	var delivered []digest
	for line := range strings.Lines(lines) {
		var delivery struct{ Payload []byte }
		if err := json.Unmarshal([]byte(line), &delivery); err != nil {
			return err
		}
		delivered = append(delivered, sha256.Sum256(delivery.Payload))
	}
	sure := slices.DeleteFunc(slices.Clone(delivered), func(m digest) bool {
		return slices.Contains(b.doubtful, m)
	})
	if !slices.Equal(sure, b.known) {
		return fmt.Errorf("%w: %d messages, expected %d", errLost, len(sure), len(b.known))
	}
	b.known, b.doubtful = delivered, nil
	return nil
}

// writesDirectly reports whether a process has a file open with O_DIRECT.
func writesDirectly(pid int) bool {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fdinfo/*", pid))
	return slices.ContainsFunc(files, func(name string) bool {
		var position, flags int
		text, _ := os.ReadFile(name)
		_, err := fmt.Sscanf(string(text), "pos: %d\nflags: %o", &position, &flags)
		return err == nil && flags&unix.O_DIRECT != 0
	})
}
