package node

import (
	"cmp"
	"fmt"
	"net"
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/caspaxos"
	"paxon/node/link"
	"paxon/node/secure"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/wire"
)

// RegistersConfig describes a process of CASPaxos, and its cluster.
type RegistersConfig struct {
	// Cluster, Process, Dir and Codec are those of Config.
	Cluster string
	Process process.ID
	Dir     string
	Codec   wire.Kind
	// Registers chooses the variant whose registers keep the values: "paxos", the default, "crash-stop" or
	// "winter". With the last two there is no list of keys, no garbage collection and no change of members.
	Registers string
	// Peers are the processes that the cluster began with, this one included, with the host:port that the
	// others dial. An address in the cluster's own configuration is tried first. After the founding, a
	// directory refuses other ids, Prepare or Accept with a *storage.AgreedError, until the members change.
	Peers map[process.ID]string
	// Addresses are those of Config.
	Addresses map[process.ID]string
	// Join is set for a process that is added to the cluster later, and waits for that. Peers are then this
	// process and at least one member. A founder may set it once it has met all founders. It then keeps its
	// vote on its directory, and gets none on an empty one.
	Join bool
	// AutoInit is that of Config.
	AutoInit bool
	// Prepare and Accept are the quorums that the cluster begins with, by default majorities.
	Prepare, Accept caspaxos.Quorums
	// Log is the least severe logrus level that is logged, by default info.
	Log string
	// Listen is the host:port where this process accepts connections of the others, by default its address in
	// Peers.
	Listen string
	// TLS, TrustedNetwork, LogFormat and Preset are those of Config.
	TLS            secure.Files
	TrustedNetwork []string
	LogFormat      string
	Preset         string
	// Timeouts override the preset. Registers have no leader, so only Retransmit, RetransmitMax and Ack may
	// be set.
	Timeouts Timeouts
	// Options are the parameters of the parts, by default caspaxos.DefaultOptions. The preset WAN and
	// Timeouts override them.
	Options *caspaxos.Options
	// Storage has the options of the storage. Registers determines Volatile.
	Storage storage.Options
	// Logger is where the process logs, by default NewLogger of Log and LogFormat.
	Logger logrus.FieldLogger
	// Network makes the connections, by default TCP.
	Network link.Network
	// Stream is that of Config.
	Stream func(from process.ID, conn net.Conn)
	// SharedValues saves the copies of all values. The program must then never modify a value that it has
	// got from the registers or given to them: the disk and the links share it.
	SharedValues bool
}

// Check returns the first mistake in the configuration as a *ConfigError, or nil.
func (c RegistersConfig) Check() error {
	as := c.config()
	for _, check := range []func() error{
		as.checkName, as.checkPeers, as.checkAddresses, c.checkTimeouts, as.checkKnobs, c.checkRegisters,
		c.checkQuorums, c.checkOptions,
	} {
		if err := check(); err != nil {
			return err
		}
	}
	return nil
}

// config returns the fields that a Config has as well.
func (c RegistersConfig) config() Config {
	return Config{
		Cluster: c.Cluster, Process: c.Process, Dir: c.Dir, Peers: c.Peers, Codec: c.Codec, Log: c.Log,
		Logger: c.Logger, Listen: c.Listen, Network: c.Network, TLS: c.TLS, LogFormat: c.LogFormat,
		Preset: c.Preset, Timeouts: c.Timeouts, Addresses: c.Addresses, Join: c.Join,
		TrustedNetwork: c.TrustedNetwork, Storage: c.Storage, Stream: c.Stream, AutoInit: c.AutoInit,
	}
}

func (c RegistersConfig) checkTimeouts() error {
	const expected = "none: registers have no leader, and only retransmit, retransmitMax and ack"
	t := c.Timeouts
	return firstBroken("timeouts", []rule{
		{"heartbeat", t.Heartbeat, t.Heartbeat == 0, expected},
		{"suspect", t.Suspect, t.Suspect == 0, expected},
		{"suspectIncrease", t.SuspectIncrease, t.SuspectIncrease == 0, expected},
		{"suspectMax", t.SuspectMax, t.SuspectMax == 0, expected},
		{"failover", t.Failover, t.Failover == "", expected},
		{"tick", t.Tick, t.Tick == 0, expected},
	})
}

func (c RegistersConfig) checkRegisters() error {
	variant, err := c.registers()
	if err != nil {
		return err
	}
	if err := refusal(variant.Check(len(c.Peers)), variant.Name, c.Dir, c.Storage); err != nil && !c.Join {
		return err
	}
	if c.Join && (len(c.Peers) < 2 || !variant.Recovers) {
		return &ConfigError{
			Key: "join", Came: fmt.Sprintf("%d peers and registers of %s", len(c.Peers), variant.Name),
			Expected: "this process and at least one member, and registers of paxos",
		}
	}
	return nil
}

func (c RegistersConfig) checkQuorums() error {
	if c.Join && (c.Prepare.Members() != nil || c.Accept.Members() != nil) {
		return &ConfigError{
			Key: "join", Came: "quorums", Expected: "none: they are those of the cluster",
		}
	}
	initial := c.initial()
	for _, id := range initial.Acceptors() {
		if !slices.Contains(initial.Proposers, id) {
			return &ConfigError{
				Key: "quorums", Came: fmt.Sprintf("process %d", id),
				Expected: fmt.Sprintf("some of %d", initial.Proposers),
			}
		}
	}
	if err := initial.Check(); err != nil {
		return &ConfigError{
			Key: "quorums", Came: err.Error(),
			Expected: "each quorum of prepare to share a process with each of accept", Err: err,
		}
	}
	return nil
}

func (c RegistersConfig) checkOptions() error {
	o := c.options()
	err := o.Limits.Check()
	if err == nil && o.Retransmit.Window < o.Limits.RetransmitWindow() {
		err = fmt.Errorf("retransmission keeps %d messages per peer: the limits need %d",
			o.Retransmit.Window, o.Limits.RetransmitWindow())
	}
	if err != nil {
		return &ConfigError{Key: "options", Came: err.Error(), Err: err}
	}
	return nil
}

// registers returns the variant whose registers keep the values.
func (c RegistersConfig) registers() (seasons.Variant, error) {
	offered := []string{seasons.Paxos().Name, seasons.CrashStop().Name, "winter"}
	name := cmp.Or(c.Registers, offered[0])
	if !slices.Contains(offered, name) {
		return seasons.Variant{}, &ConfigError{
			Key: "registers", Came: fmt.Sprintf("%q", name), Expected: fmt.Sprintf("one of %q", offered),
		}
	}
	return catalog.ByName(name)
}

// variant returns the name of the variant in the directory and in greetings.
func (c RegistersConfig) variant() string {
	if c.Registers == "" || c.Registers == seasons.Paxos().Name {
		return "caspaxos"
	}
	return "caspaxos on " + c.Registers
}

func (c RegistersConfig) options() caspaxos.Options {
	o := caspaxos.DefaultOptions()
	if c.Options != nil {
		o = *c.Options
	}
	as := c.config()
	as.Options = &seasons.Options{Retransmit: o.Retransmit}
	o.Retransmit = as.EffectiveOptions().Retransmit
	return o
}

// EffectiveTimeouts returns the times that the process runs with.
func (c RegistersConfig) EffectiveTimeouts() Timeouts {
	r := c.options().Retransmit
	return Timeouts{Retransmit: r.Interval, RetransmitMax: r.MaxInterval, Ack: r.AckDelay}
}

// initial returns the configuration that the cluster began with. A process that joins is not in it, and waits
// for a later one, unless its directory is a founder's.
func (c RegistersConfig) initial() caspaxos.Configuration {
	members := c.ids()
	if c.Join {
		members = slices.DeleteFunc(members, func(id process.ID) bool { return id == c.Process })
	}
	prepare, accept := c.Prepare, c.Accept
	if prepare.Members() == nil {
		prepare = caspaxos.MajorityOf(members)
	}
	if accept.Members() == nil {
		accept = caspaxos.MajorityOf(members)
	}
	return caspaxos.Flexible(members, prepare, accept)
}

func (c RegistersConfig) ids() []process.ID { return c.config().ids() }

func (c RegistersConfig) codec() wire.Kind { return c.config().codec() }
