package bench

import (
	"fmt"
	"slices"
	"strings"
)

// Machine is one that runs processes of a measured cluster. The zero value is this one.
type Machine struct {
	Name string `json:"name"`
	// Address is the host name or IP address at which the other machines reach it. "" is loopback.
	Address string `json:"address"`
	// Command runs a command on the machine: for example ssh and its name. Nil runs it here.
	Command []string `json:"command,omitempty"`
	// Program and Peers are the paths of the programs on that machine, "" for those of Config.
	Program string `json:"program,omitempty"`
	Peers   string `json:"peersProgram,omitempty"`
	// Dir is for storage, on the disk to be measured. "" is the working directory.
	Dir string `json:"dir,omitempty"`
}

// command is what starts a program on the machine as a child.
func (m Machine) command(program []string) []string {
	if len(m.Command) == 0 {
		return program
	}
	all := slices.Concat(m.Command, []string{"env", childVariable + "=1"}, program)
	if m.Command[0] != "ssh" {
		return all
	}
	for i := len(m.Command); i < len(all); i++ { // A shell there splits them again.
		all[i] = "'" + strings.ReplaceAll(all[i], "'", `'\''`) + "'"
	}
	return all
}

// isHere says whether the machine is this one.
func (m Machine) isHere() bool { return len(m.Command) == 0 }

// host is the address at which processes of the machine listen.
func (m Machine) host() string {
	if m.Address == "" {
		return "127.0.0.1"
	}
	return m.Address
}

// named adds the name of another machine to its error.
func (m Machine) named(err error) error {
	if err == nil || m.isHere() {
		return err
	}
	return fmt.Errorf("on %s: %w", m.Name, err)
}
