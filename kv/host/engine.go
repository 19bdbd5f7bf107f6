package host

import (
	"context"
	"strconv"
	"strings"

	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/kv/internal/handover"
	"paxon/kv/ordered"
	"paxon/kv/redis"
	"paxon/kv/registers"
	"paxon/machine"
	"paxon/node"
	"paxon/node/metrics"
	"paxon/node/storage"
	"paxon/seasons/generalized"
)

// Some values of Config.Engine.
const (
	// DefaultEngine has a register of CASPaxos for each key. It is the engine of a Config that names none,
	// which only a used directory and a process with Join may have.
	DefaultEngine = "registers"
	// OrderedEngine is a replicated state machine, with transactions over several keys.
	OrderedEngine = "ordered"
)

// replica is the process under an engine.
type replica interface {
	Done() <-chan struct{}
	Err() error
	Close() error
}

// recoveryOf finds the recovery of an engine on Generalized Paxos. For any other name, ok is false.
func recoveryOf(engine string) (r generalized.Recovery, ok bool) {
	r, ok = map[string]generalized.Recovery{
		"generalized":          generalized.TwoRoundTrips,
		"generalized=centered": generalized.Centered,
		"generalized=unique":   generalized.Unique,
	}[engine]
	return r, ok
}

// CheckEngine returns a *node.ConfigError unless a name may be a Config.Engine.
func CheckEngine(name string) error {
	if _, ok := recoveryOf(name); ok || name == "" || name == DefaultEngine || name == OrderedEngine {
		return nil
	}
	came := strconv.Quote(name)
	if strings.Contains(name, "byzantine") {
		came += ", which no store has: a client of Redis believes the one process that it talks to, " +
			"even a liar"
	}
	return &node.ConfigError{
		Key: "engine", Came: came,
		Expected: "registers, ordered, generalized, generalized=centered or generalized=unique",
	}
}

// missingEngine is the mistake of a new founder that names no engine. No default would be right: the choice
// is final, and a file without the key means DefaultEngine wherever such a store runs already.
func missingEngine(came string) error {
	return &node.ConfigError{
		Key: "engine", Came: came,
		Expected: "ordered for an application that was written for Redis, because only that engine has " +
			"commands on several keys, and backups of one moment; or registers if no crash may pause the " +
			"store, because that engine has no leader",
	}
}

// checkEngineNamed refuses a founder on a new directory that names no engine.
func (c Config) checkEngineNamed() error {
	if c.Engine != "" || c.Join {
		return nil
	}
	used, err := storage.Prepared(c.Dir, storage.Options{})
	if used || err != nil {
		return node.AtKey("dir", err)
	}
	if err := c.registers().CheckDirectory(); err != nil {
		return err // Such as a volume that is not mounted, which explains why the directory looks new.
	}
	return missingEngine("missing, and " + c.Dir + " is new (if this process has run before, correct " +
		"dir or the mount instead)")
}

// checkEngine checks the keys that the engine takes.
func (c Config) checkEngine() error {
	if err := CheckEngine(c.Engine); err != nil {
		return err
	}
	switch {
	case c.onRegisters():
		return c.registers().Check()
	case !c.Prepare.none() || !c.Accept.none():
		return &node.ConfigError{
			Key: "engine", Came: c.Engine + " with prepare or accept",
			Expected: "none of these keys, or the engine registers",
		}
	case c.Join && c.Engine != OrderedEngine:
		return &node.ConfigError{
			Key: "engine", Came: c.Engine + " with join",
			Expected: "no join, or the engine registers or ordered",
		}
	}
	return c.broadcast().Check()
}

// engine is a kv.Engine with what only some of them have.
type engine struct {
	kv.Engine
	replica
	peers   handover.Peers
	monitor *metrics.Monitor
	// members carries out PAXON.MEMBERS. It is nil if the members never change.
	members func(ctx context.Context, args []string) ([]string, error)
	// await waits until the process can begin a write.
	await func(ctx context.Context) error
}

// openEngine starts the engine.
func (p *Process) openEngine(c Config) (engine, error) {
	broadcast, ofRegisters := c.broadcast(), c.registers()
	broadcast.Stream, ofRegisters.Stream = p.lifetimes.Serve, p.lifetimes.Serve
	if recovery, ok := recoveryOf(c.Engine); ok {
		e, err := commuting.Open(broadcast, recovery)
		if err != nil {
			return engine{}, err
		}
		return engine{e, e, e.Node(), e.Monitor(), nil, e.Node().AwaitFounding}, nil
	}
	if c.Engine == OrderedEngine {
		e, err := ordered.Open(machine.Config{Node: broadcast})
		if err != nil {
			return engine{}, err
		}
		return engine{e, e, e.Node(), e.Monitor(), orderedMembers{e.Node()}.run, e.Node().AwaitLeader}, nil
	}
	r, err := node.OpenRegisters(ofRegisters)
	if err != nil {
		return engine{}, err
	}
	p.Registers = r
	return engine{registers.New(r), r, r, metrics.OfRegisters(r), p.members, r.AwaitFounding}, nil
}

// commands returns the commands for operators. Only some engines can change their members.
func (e engine) commands() []redis.Command {
	all := []redis.Command{e.initCommand(), e.statusCommand()}
	if e.members == nil {
		return all
	}
	return append(all, redis.Command{
		Name: "paxon.members", Summary: "List or change the members of the cluster", Run: e.members,
		Timeout: membersTime,
	})
}

// Done is closed when the process has stopped.
func (p *Process) Done() <-chan struct{} { return p.engine.Done() }

// Err says why the process has stopped, and is nil while it runs.
func (p *Process) Err() error { return p.engine.Err() }
