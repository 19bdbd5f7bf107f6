package benchcmd

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"paxon/bench"
	"paxon/command/internal/cli"
	"paxon/node"
)

// hostsFile is what --hosts names.
type hostsFile struct {
	Hosts []string `yaml:"hosts"` // Each with its name and its address.
	// Command runs a command on a host, whose name is in the place of {name}.
	Command string `yaml:"command"`
	Program string `yaml:"program"` // The path of paxon on the hosts.
	Peers   string `yaml:"peers"`   // That of paxon-peers.
	Dir     string `yaml:"dir"`
}

const namePlace = "{name}"

// Check implements the interface of node.ReadFile.
func (h hostsFile) Check() error {
	if len(h.Hosts) == 0 {
		return &node.ConfigError{
			Key: "hosts", Came: "no host", Expected: "a list, each with a name and an address",
		}
	}
	seen := map[string]bool{}
	for _, host := range h.Hosts {
		parts := strings.Fields(host)
		if len(parts) != 2 {
			return &node.ConfigError{
				Key: "hosts", Came: strconv.Quote(host),
				Expected: "a name and an address, such as node1 10.0.0.1",
			}
		}
		if seen[parts[0]] {
			return &node.ConfigError{Key: "hosts", Came: parts[0] + " twice", Expected: "each name once"}
		}
		seen[parts[0]] = true
	}
	return nil
}

// machines are the hosts as package bench has them.
func (h hostsFile) machines() []bench.Machine {
	command := h.Command
	if command == "" {
		command = "ssh " + namePlace
	}
	var all []bench.Machine
	for _, host := range h.Hosts {
		parts := strings.Fields(host)
		all = append(all, bench.Machine{
			Name: parts[0], Address: parts[1], Dir: h.Dir,
			Program: cmp.Or(h.Program, "paxon"), Peers: cmp.Or(h.Peers, peersName),
			Command: strings.Fields(strings.ReplaceAll(command, namePlace, parts[0])),
		})
	}
	return all
}

// planHosts places the processes and the load on machines.
func (o *Options) planHosts() error {
	if o.Hosts == "" {
		if o.LoadFrom != "" && !o.given("rtt") {
			return cli.Usagef(
				"--load-from without --hosts or --rtt: expected one of them, which has the names")
		}
		return nil
	}
	file, err := node.ReadFile[hostsFile](o.Hosts, "a file of hosts")
	if wrong, ok := errors.AsType[*node.ConfigError](err); ok {
		return cli.Usagef("--hosts: %w", wrong)
	}
	if err != nil {
		return err
	}
	all := file.machines()
	if o.LoadFrom != "" {
		i := slices.IndexFunc(all, func(m bench.Machine) bool { return m.Name == o.LoadFrom })
		if i < 0 {
			return cli.Usagef("--load-from %s: expected the name of a host in %s", o.LoadFrom, o.Hosts)
		}
		o.Bench.LoadFrom = all[i]
		if len(all) > 1 {
			all = slices.Delete(all, i, i+1)
		}
	}
	o.Bench.Machines, o.Bench.KeepGoing = all, true
	return nil
}
