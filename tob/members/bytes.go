package members

import (
	"bytes"
	"math"
	"slices"

	"paxon/internal/ids"
	"paxon/internal/pack"
	"paxon/process"
	"paxon/register"
)

// A configuration as bytes is a MessagePack array of ConfigurationFormat and a binary. The binary has the
// fields in the order of Configuration.Batch, as unsigned integers and binaries. A list begins with its
// length, except Lives, which are the rest. These bytes are the whole batch of the instance that decides
// the configuration.

// ConfigurationFormat is the version of configurations in batches, checkpoints and messages.
const ConfigurationFormat = 1

// LabelledFormat replaces ConfigurationFormat from the first label on. Each home then ends in its label.
const LabelledFormat = 2

// ParseConfiguration reads a batch that holds a configuration. It rejects one that no Edit can make. From is
// set at the delivery, and means nothing in a batch.
func ParseConfiguration(batch register.Value) (c Configuration, ok bool) {
	c, rest, ok := CutConfiguration(batch)
	return c, ok && len(rest) == 0
}

// lists are the lists of processes, in the order of the bytes.
func lists(c *Configuration) []*[]process.ID {
	return []*[]process.ID{&c.Members, &c.Learners, &c.Auxiliaries, &c.Target, &c.Leaving, &c.Retired}
}

// Batch returns the configuration as a batch.
func (c Configuration) Batch() register.Value {
	var body []byte
	put := func(numbers ...uint64) {
		for _, n := range numbers {
			body = pack.AppendUint(body, n)
		}
	}
	put(c.Epoch, uint64(c.From), c.Limits.Window, c.Limits.ClientIdle, uint64(c.Limits.Clients),
		uint64(c.Leader.Process), uint64(c.Leader.Incarnation),
		uint64(c.origin.By.Process), uint64(c.origin.By.Incarnation), c.origin.Number)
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
		body = append(pack.AppendBinHeader(body, len(h.Address)), h.Address...)
		body = append(pack.AppendBinHeader(body, len(h.Directory)), h.Directory...)
		if l := h.Label; c.labelled {
			for _, text := range []string{l.Name, l.Meta, l.Claim} {
				body = append(pack.AppendBinHeader(body, len(text)), text...)
			}
			put(uint64(l.Wish))
		}
	}
	put(uint64(len(c.Disks)))
	for _, d := range c.Disks {
		put(uint64(d.State))
		body = append(pack.AppendBinHeader(body, len(d.Name)), d.Name...)
		body = append(pack.AppendBinHeader(body, len(d.Path)), d.Path...)
	}
	for _, r := range c.Lives {
		put(uint64(r.Process), uint64(r.Incarnation))
	}
	return append(pack.AppendBinHeader(c.prefix(), len(body)), body...)
}

// prefix is the bytes before the binary.
func (c Configuration) prefix() []byte {
	if c.labelled {
		return []byte{pack.Array2, LabelledFormat}
	}
	return []byte{pack.Array2, ConfigurationFormat}
}

// CutConfiguration reads the configuration that b begins with, and returns the bytes behind it.
func CutConfiguration(b []byte) (c Configuration, rest []byte, ok bool) {
	c.labelled = len(b) > 1 && b[1] == LabelledFormat
	after, ok := bytes.CutPrefix(b, c.prefix())
	body, n := pack.ParseBin(after)
	if !ok || n == 0 {
		return Configuration{}, nil, false
	}
	f := fields{rest: body}
	c.Epoch, c.From = f.number(math.MaxInt64), register.Instance(f.number(math.MaxInt64))
	c.Limits = Agreed{f.number(math.MaxInt32), f.number(math.MaxUint64), int(f.number(math.MaxInt))}
	c.Leader, c.origin = f.incarnation(), Origin{f.incarnation(), f.number(math.MaxUint64)}
	for _, list := range lists(&c) {
		for range f.number(MaxID) {
			*list = append(*list, f.process())
		}
		f.bad = f.bad || slices.Contains(*list, 0) || !slices.Equal(*list, ids.Union(*list))
	}
	for range f.number(MaxID) {
		h := Home{Process: f.process(), Default: f.number(1) == 1, Address: f.text(), Directory: f.text()}
		if c.labelled {
			h.Label = Label{f.text(), f.text(), f.text(), Wish(f.number(uint64(WishSpare)))}
		}
		c.Homes = append(c.Homes, h)
	}
	for range f.number(MaxDisks) {
		state := process.DiskState(f.number(uint64(process.DiskRetired)))
		c.Disks = append(c.Disks, process.SharedDisk{State: state, Name: f.text(), Path: f.text()})
	}
	for !f.bad && len(f.rest) > 0 && len(c.Lives) < MaxID {
		c.Lives = append(c.Lives, f.incarnation())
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
		ids.Without(c.Target, c.Members, c.Learners) == nil && len(ids.Without(all, c.Retired)) == len(all)
}

// fields reads the fields of a configuration. Bad says that one was missing or out of range.
type fields struct {
	rest []byte
	bad  bool
}

func (f *fields) number(most uint64) uint64 {
	v, n := pack.ParseUint(f.rest)
	if f.rest = f.rest[n:]; n == 0 || v > most {
		f.bad = true
		return 0
	}
	return v
}

func (f *fields) text() string {
	content, n := pack.ParseBin(f.rest)
	f.rest, f.bad = f.rest[n:], f.bad || n == 0
	return string(content)
}

func (f *fields) process() process.ID { return process.ID(f.number(MaxID)) }

func (f *fields) incarnation() Run {
	return Run{f.process(), process.Incarnation(f.number(math.MaxUint64))}
}
