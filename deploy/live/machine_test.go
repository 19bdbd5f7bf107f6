//go:build hunt && linux

package live

import (
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"unsafe"

	"golang.org/x/sys/unix"
)

// hardware is the file system and the disk of a machine.
type hardware struct {
	System, Options string
	Format          []string // The command that makes the file system.
	SectorBytes     int
	Lying           bool // Each fdatasync succeeds, and does nothing.
}

// machine is a mount namespace with a file system on a drive, and one process of Paxon.
type machine struct {
	hardware
	Drive, Dir string
}

// bootMachine is a role. It formats the drive, or mounts it and becomes the process.
func bootMachine(task, description string) error {
	var m machine
	if err := json.Unmarshal([]byte(description), &m); err != nil {
		return err
	}
	device, err := attach(m.Drive, m.SectorBytes)
	if err != nil {
		return err
	}
	if task == "format" {
		_, err := output(exec.Command(m.Format[0], append(m.Format[1:], device)...))
		return err
	}
	if err := unix.Mount(device, m.Dir, m.System, 0, m.Options); err != nil {
		return fmt.Errorf("mount %s: %w", m.System, err)
	}
	if task == "mount" {
		return nil
	}
	if m.Lying {
		if err := fakeFdatasync(); err != nil {
			return err
		}
	}
	return unix.Exec(paxon(), []string{"paxon", "node"}, []string{
		"PAXON_CLUSTER=c", "PAXON_PROCESS=1", "PAXON_PEERS=1=127.0.0.1:7101", "PAXON_API=127.0.0.1:7201",
		"PAXON_DIR=" + m.Dir + "/data", "PAXON_AUTO_INIT=true",
	})
}

// attach returns a loop device over a file. The kernel frees it once this program and all mounts are gone.
func attach(path string, sectorBytes int) (string, error) {
	const flags = unix.O_RDWR | unix.O_CLOEXEC
	file, err := unix.Open(path, flags, 0)
	if err != nil {
		return "", err
	}
	control, err := unix.Open("/dev/loop-control", flags, 0)
	if err != nil {
		return "", fmt.Errorf("/dev/loop-control: %w", err)
	}
	for {
		number, err := unix.IoctlRetInt(control, unix.LOOP_CTL_GET_FREE)
		if err != nil {
			return "", err
		}
		name := fmt.Sprint("/dev/loop", number)
		device, err := unix.Open(name, flags, 0)
		if err == nil {
			err = unix.IoctlLoopConfigure(device, &unix.LoopConfig{
				Fd: uint32(file), Size: uint32(sectorBytes),
				Info: unix.LoopInfo64{Flags: unix.LO_FLAGS_AUTOCLEAR},
			})
		}
		if err == nil {
			return name, nil
		}
		if !errors.Is(err, unix.EBUSY) {
			return "", fmt.Errorf("%s: %w", name, err)
		}
		_ = unix.Close(device) // Another program was faster.
	}
}

// fakeFdatasync makes that system call return 0 at once, in this thread and in the program that it becomes.
func fakeFdatasync() error {
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // The number of the call.
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_FDATASYNC, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ERRNO},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
	}
	program := &unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	_, _, failure := unix.Syscall(unix.SYS_PRCTL,
		unix.PR_SET_SECCOMP, unix.SECCOMP_MODE_FILTER, uintptr(unsafe.Pointer(program)))
	if failure != 0 {
		return fmt.Errorf("seccomp: %w", failure)
	}
	return nil
}
