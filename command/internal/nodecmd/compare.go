package nodecmd

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"paxon/node"
	"paxon/node/secure"
)

// setting is a value that must be the same at all processes of a cluster.
type setting struct {
	key, value string
	founders   bool // A process that joins may have another value.
}

// sharedOf returns the settings that both kinds of process have.
func sharedOf(c node.Config) []setting {
	tls := "TLS"
	if c.TLS.IsZero() {
		tls = "no TLS"
	}
	return []setting{
		{key: "cluster", value: strconv.Quote(c.Cluster)},
		{key: "tls", value: tls},
		{key: "peers", value: fmt.Sprintf("the ids %d", slices.Sorted(maps.Keys(c.Peers))), founders: true},
		{key: "limits: window", value: strconv.Itoa(c.Limits.Window)},
		{key: "limits: clients", value: strconv.Itoa(c.Limits.Clients)},
		{key: "limits: clientIdle", value: strconv.Itoa(c.Limits.ClientIdle)},
	}
}

// vouchedOf returns the further settings of a Byzantine variant. The fingerprint of the keys is left out if
// their file is not on this machine.
func vouchedOf(c node.Config) []setting {
	all := []setting{
		{key: "limits: payloadBytes", value: strconv.Itoa(c.Limits.PayloadBytes)},
		{key: "limits: batchBytes", value: strconv.Itoa(c.Limits.BatchBytes)},
	}
	if keys, err := secure.ReadPublicKeys(c.Keys.Public); err == nil {
		all = append(all, setting{
			key: "keys: public", value: "keys of processes with the fingerprint " + keys.Fingerprint(),
		})
	}
	return all
}

// file is a valid configuration file.
type file struct {
	path string
	*configured
}

// compare returns the mistakes that keep the processes of some files from being one cluster. The notes are
// differences that may be meant. A file is reported once for each key.
func compare(all []file) (notes []string, mistakes []error) {
	for i, f := range all {
		reported := map[string]bool{}
		for _, earlier := range all[:i] {
			for _, wrong := range f.against(earlier) {
				if !reported[wrong.Key] {
					reported[wrong.Key], mistakes = true, append(mistakes, f.Locate(wrong))
				}
			}
		}
		notes = append(notes, f.notesOnAddress(all)...)
		if i > 0 {
			notes = append(notes, f.notesAgainst(all[0])...)
		}
	}
	return notes, mistakes
}

// against returns what a file must change to be in one cluster with another one.
func (f file) against(o file) []*node.ConfigError {
	if f.command != o.command {
		return []*node.ConfigError{{
			Came: "a file for " + f.command, Expected: fmt.Sprintf("one for %s, as %s is", o.command, o.path),
		}}
	}
	var all []*node.ConfigError
	for i, s := range f.shared[:min(len(f.shared), len(o.shared))] {
		if s.key != "tls" && (f.common.Enrolls() || o.common.Enrolls()) {
			continue // The cluster tells these, and the join compares them.
		}
		if other := o.shared[i]; s != other && (!s.founders || !f.common.Join && !o.common.Join) {
			all = append(all, &node.ConfigError{
				Key: s.key, Came: s.value, Expected: fmt.Sprintf("%s, as in %s", other.value, o.path),
			})
		}
	}
	if f.common.Name != "" && f.common.Name == o.common.Name {
		all = append(all, &node.ConfigError{
			Key: "name", Came: f.common.Name, Expected: "a name of its own, not that of " + o.path,
		})
	}
	if f.common.Process != 0 && f.common.Process == o.common.Process {
		all = append(all, &node.ConfigError{
			Key: "process", Came: fmt.Sprintf("%d", f.common.Process),
			Expected: "an id of its own, not that of " + o.path,
		})
	}
	switch own, other := f.common.Timeouts, o.common.Timeouts; {
	case own.Suspect == 0 || other.Suspect == 0: // Registers have no heartbeats.
	case own.Suspect <= other.Heartbeat:
		all = append(all, &node.ConfigError{
			Key: "timeouts: suspect", Came: own.Suspect.String(),
			Expected: fmt.Sprintf("more than the heartbeat of %s, %v", o.path, other.Heartbeat),
		})
	case other.Suspect <= own.Heartbeat:
		all = append(all, &node.ConfigError{
			Key: "timeouts: heartbeat", Came: own.Heartbeat.String(),
			Expected: fmt.Sprintf("less than suspect of %s, %v", o.path, other.Suspect),
		})
	}
	return all
}

// notesAgainst names the peers that two files have at different addresses, and different presets.
func (f file) notesAgainst(o file) (notes []string) {
	for _, id := range slices.Sorted(maps.Keys(f.common.Peers)) {
		if own, other := f.common.Peers[id], o.common.Peers[id]; other != "" && own != other {
			notes = append(notes,
				fmt.Sprintf("Note: %s has process %d at %s, and %s at %s.", f.path, id, own, o.path, other))
		}
	}
	if own, other := f.common.Preset, o.common.Preset; own != other {
		notes = append(notes,
			fmt.Sprintf("Note: %s has the preset %s, and %s has %s.", f.path, own, o.path, other))
	}
	return notes
}

// notesOnAddress names the files of other processes at the address of a new one. Files cannot tell which
// processes stay, so that is no mistake.
func (f file) notesOnAddress(all []file) (notes []string) {
	if !f.common.Join {
		return nil
	}
	address := f.common.Peers[f.common.Process]
	for _, o := range all {
		if o.common.Process != f.common.Process && o.common.Peers[o.common.Process] == address {
			notes = append(notes, fmt.Sprintf("Note: %s has the address %s, as %s has. Only one of the two "+
				"processes can stay in the cluster.", f.path, address, o.path))
		}
	}
	return notes
}
