package tob

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"paxon/process"
	"paxon/register"
)

// A configuration as bytes is a MessagePack array of ConfigurationFormat and a binary. The binary has the
// fields in the order of Configuration.append, as unsigned integers and binaries. A list begins with its
// length, except Lives, which are the rest. These bytes are the whole batch of the instance that decides
// the configuration.

// ConfigurationFormat is the version of configurations in batches, checkpoints and messages.
const ConfigurationFormat = 1

// IsEdit reports whether a batch holds a configuration. Such a batch has no message.
func IsEdit(batch register.Value) bool { return len(batch) > 0 && batch[0] == packFixArray2 }

// Batch returns the configuration as a batch.
func (c Configuration) Batch() register.Value { return c.append(nil) }

// ParseConfiguration reads a batch that holds a configuration. It rejects one that no Edit can make. From is
// set at the delivery, and means nothing in a batch.
func ParseConfiguration(batch register.Value) (c Configuration, ok bool) {
	c, rest, ok := parseConfiguration(batch)
	return c, ok && len(rest) == 0
}

// lists are the lists of processes, in the order of the bytes.
func lists(c *Configuration) []*[]process.ID {
	return []*[]process.ID{&c.Members, &c.Learners, &c.Auxiliaries, &c.Target, &c.Leaving, &c.Retired}
}

func (c Configuration) append(b []byte) []byte {
	var body []byte
	put := func(numbers ...uint64) {
		for _, n := range numbers {
			body = appendUint(body, n)
		}
	}
	put(c.Epoch, uint64(c.From), c.Limits.Window, c.Limits.ClientIdle, uint64(c.Limits.Clients),
		uint64(c.Leader.Process), uint64(c.Leader.Incarnation),
		uint64(c.edit.by.Process), uint64(c.edit.by.Incarnation), c.edit.number)
	for _, list := range lists(&c) {
		put(uint64(len(*list)))
		for _, p := range *list {
			put(uint64(p))
		}
	}
	put(uint64(len(c.Homes)))
	for _, h := range c.Homes {
		var isDefault uint64
		if h.Default {
			isDefault = 1
		}
		put(uint64(h.Process), isDefault)
		body = append(appendBinHeader(body, len(h.Address)), h.Address...)
		body = append(appendBinHeader(body, len(h.Directory)), h.Directory...)
	}
	put(uint64(len(c.Disks)))
	for _, d := range c.Disks {
		put(uint64(d.State))
		body = append(appendBinHeader(body, len(d.Name)), d.Name...)
		body = append(appendBinHeader(body, len(d.Path)), d.Path...)
	}
	for _, r := range c.Lives {
		put(uint64(r.Process), uint64(r.Incarnation))
	}
	return append(appendBinHeader(append(b, packFixArray2, ConfigurationFormat), len(body)), body...)
}

// parseConfiguration reads the configuration that b begins with.
func parseConfiguration(b []byte) (c Configuration, rest []byte, ok bool) {
	after, ok := bytes.CutPrefix(b, []byte{packFixArray2, ConfigurationFormat})
	body, n := parseBin(after)
	if !ok || n == 0 {
		return Configuration{}, nil, false
	}
	f := fields{rest: body}
	c.Epoch, c.From = f.number(math.MaxInt64), register.Instance(f.number(math.MaxInt64))
	c.Limits = Agreed{f.number(math.MaxInt32), f.number(math.MaxUint64), int(f.number(math.MaxInt))}
	c.Leader, c.edit = f.run(), editID{f.run(), f.number(math.MaxUint64)}
	for _, list := range lists(&c) {
		for range f.number(MaxID) {
			*list = append(*list, f.process())
		}
		f.bad = f.bad || slices.Contains(*list, 0) || !slices.Equal(*list, union(*list))
	}
	for range f.number(MaxID) {
		c.Homes = append(c.Homes,
			Home{Process: f.process(), Default: f.number(1) == 1, Address: f.text(), Directory: f.text()})
	}
	for range f.number(MaxDisks) {
		state := process.DiskState(f.number(uint64(process.DiskRetired)))
		c.Disks = append(c.Disks, process.SharedDisk{State: state, Name: f.text(), Path: f.text()})
	}
	for !f.bad && len(f.rest) > 0 && len(c.Lives) < MaxID {
		c.Lives = append(c.Lives, f.run())
	}
	if f.bad || len(f.rest) > 0 || !c.sound() {
		return Configuration{}, nil, false
	}
	return c, after[n:], true
}

// sound reports whether a process can run with the configuration.
func (c Configuration) sound() bool {
	all := c.Processes()
	return c.Epoch > 0 && len(c.Members) > 0 && (c.Disks == nil || c.DisksIn(process.DiskUsed) != nil) &&
		c.Limits.Window > 0 && c.Limits.ClientIdle > 0 && c.Limits.Clients > 0 &&
		without(c.Target, c.Members, c.Learners) == nil && len(without(all, c.Retired)) == len(all)
}

// fields reads the fields of a configuration. Bad says that one was missing or out of range.
type fields struct {
	rest []byte
	bad  bool
}

func (f *fields) number(most uint64) uint64 {
	v, n := parseUint(f.rest)
	if f.rest = f.rest[n:]; n == 0 || v > most {
		f.bad = true
		return 0
	}
	return v
}

func (f *fields) text() string {
	content, n := parseBin(f.rest)
	f.rest, f.bad = f.rest[n:], f.bad || n == 0
	return string(content)
}

func (f *fields) process() process.ID { return process.ID(f.number(MaxID)) }

func (f *fields) run() Run { return Run{f.process(), process.Incarnation(f.number(math.MaxUint64))} }

// A Checkpoint carries configurations in its first rows, 8 bytes in each Sequence. These rows have no
// client and instance 0, and their number of bytes as the offset. So every disk, image and message that
// carries a Checkpoint has the members of its position, and records keep their released form.

const rowBytes = 8

// Edited reports whether the checkpoint carries configurations. A build that knows of none would take the
// wrong members, so a host must keep such a build from reading it.
func (c Checkpoint) Edited() bool { return len(c.Clients) > 0 && c.Clients[0].carries() }

// Sound reports whether the configurations of a checkpoint from outside can be read.
func (c Checkpoint) Sound() bool {
	decided, _ := fromRows(c.Clients)
	_, _, ok := parseDecided(decided, Configuration{})
	return ok
}

func (s ClientState) carries() bool { return s.Client == Client{} && s.Position.Instance == 0 }

func toRows(b []byte) (rows []ClientState) {
	for piece := range slices.Chunk(b, rowBytes) {
		var word [rowBytes]byte
		n := copy(word[:], piece)
		rows = append(rows,
			ClientState{Sequence: binary.LittleEndian.Uint64(word[:]), Position: Position{Offset: uint32(n)}})
	}
	return rows
}

// fromRows returns the bytes of the first rows, and the rows of clients.
func fromRows(rows []ClientState) (b []byte, rest []ClientState) {
	for ; len(rows) > 0 && rows[0].carries(); rows = rows[1:] {
		word := binary.LittleEndian.AppendUint64(nil, rows[0].Sequence)
		b = append(b, word[:min(rows[0].Position.Offset, rowBytes)]...)
	}
	return b, rows
}
