package main

import (
	"bufio"
	"fmt"
	"os"
	"runtime/pprof"
	"syscall"

	"go.etcd.io/etcd/server/v3/embed"

	"paxon/examples/etcd/program"
)

// The systems.
const etcd, paxon = "etcd", "paxon"

// These variables make the program a member of a system, and name the file for its profile.
const systemVariable, profileVariable = "BESIDE_SYSTEM", "BESIDE_PROFILE"

// member runs one process with the arguments --config FILE, until its standard input ends. It answers each
// line there with its CPU time in nanoseconds.
func member(system string) (status int) {
	if err := startMember(system); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer pprof.StopCPUProfile()
	answers := os.NewFile(3, "answers")
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var used syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used) // It fails only for wrong arguments.
		if _, err := fmt.Fprintln(answers, used.Utime.Nano()+used.Stime.Nano()); err != nil {
			return 1
		}
	}
	return 0
}

func startMember(system string) error {
	if path := os.Getenv(profileVariable); path != "" {
		file, err := os.Create(path)
		if err != nil {
			return err
		}
		if err := pprof.StartCPUProfile(file); err != nil {
			return err
		}
	}
	if system == paxon {
		go program.Main()
		return nil
	}
	config, err := embed.ConfigFromFile(os.Args[2])
	if err == nil {
		_, err = embed.StartEtcd(config)
	}
	return err
}

// configuration returns the file of member i. Both systems keep their defaults.
func configuration(system string, i int, dir string, clients, peers []string) string {
	if system == paxon {
		return fmt.Sprintf(`listen: %s
node:
  cluster: beside
  process: %d
  dir: %q
  log: error
  autoInit: true
  peers:
    1: %s
    2: %s
    3: %s
`, clients[i], i+1, dir, peers[0], peers[1], peers[2])
	}
	return fmt.Sprintf(`name: m%[1]d
data-dir: %[2]q
log-level: fatal
listen-client-urls: http://%[3]s
advertise-client-urls: http://%[3]s
listen-peer-urls: http://%[4]s
initial-advertise-peer-urls: http://%[4]s
initial-cluster: m0=http://%[5]s,m1=http://%[6]s,m2=http://%[7]s
`, i, dir, clients[i], peers[i], peers[0], peers[1], peers[2])
}
