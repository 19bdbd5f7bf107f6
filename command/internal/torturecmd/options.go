package torturecmd

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"time"

	"paxon/command/internal/cli"
	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/torture"
	"paxon/node"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim/liar"
)

// MaxClients bounds the clients: the time that the checker takes grows fast with their number.
const MaxClients = 64

// The networks that processes may have.
const (
	Proxies    = "proxies"
	Namespaces = "namespaces"
)

// Options are the flags of paxon torture.
type Options struct {
	Program       cli.Program
	Variant       string
	Processes     int
	Clients       int
	Histories     int
	Duration      time.Duration
	Settle, Check time.Duration
	Faults        string
	Seed          uint64
	Dir           string
	Network       string
	Machine       bool
	LongValues    bool
	Bandwidth     string // As bandwidth.Parse reads it. Empty leaves it to the seed.
	Lies          string // Those of the liars of a Byzantine variant, as liar.Parse reads them. Empty is all.
}

// Plan checks the flags, and gives the variants and the kinds of fault that they name. The notes say which
// of all variants are skipped. The error is a *cli.UsageError.
func (o Options) Plan(notes io.Writer) ([]seasons.Variant, []torture.Kind, error) {
	parse := torture.ParseFaults
	if o.Machine {
		parse = torture.ParseMachineFaults
	}
	kinds, err := parse(o.Faults)
	if _, unknown := torture.ParseMachineFaults(o.Faults); err != nil && unknown == nil {
		return nil, nil, cli.Usagef("--faults %s: expected %s, %s, %s and %s only with --machine",
			o.Faults, torture.Empty, torture.Image, torture.Upgrade, torture.Clock)
	}
	if err != nil {
		return nil, nil, cli.Usagef("--faults: %w", err)
	}
	if err := o.checkNumbers(); err != nil {
		return nil, nil, err
	}
	if _, err := liar.Parse(o.lies()); err != nil {
		return nil, nil, cli.Usagef("--lies: %w", err)
	}
	if _, err := bandwidth.Parse(o.Bandwidth); err != nil && o.Bandwidth != "" {
		return nil, nil, cli.Usagef("--bandwidth %w", err)
	}
	if o.Network == Namespaces {
		if o.Bandwidth != "" {
			return nil, nil, cli.Usagef("--bandwidth with --network %s: expected %s", Namespaces, Proxies)
		}
		if o.Faults != cli.Everything && slices.Contains(kinds, torture.Delay) {
			return nil, nil, cli.Usagef("--faults %s: expected no delay with --network %s",
				o.Faults, Namespaces)
		}
		kinds = slices.DeleteFunc(kinds, func(k torture.Kind) bool { return k == torture.Delay })
	}
	if o.Variant != cli.Everything {
		v, err := o.Program.Hosted(o.Variant, o.Processes)
		if err == nil && v.Liars == nil && o.Lies != "" {
			err = cli.Usagef("--lies with %s: expected a Byzantine variant, such as byzantine+fall", v.Name)
		}
		if err == nil {
			err = o.checkFaults(v, kinds)
		}
		if !v.Disks {
			kinds = slices.DeleteFunc(kinds, torture.Kind.Shared)
		}
		return []seasons.Variant{v}, kinds, err
	}
	var variants []seasons.Variant
	for _, e := range o.Program.Accepting(notes, o.Processes, node.MaxProcesses) {
		variants = append(variants, e.Variant)
	}
	return variants, kinds, nil
}

// checkFaults refuses a fault that is given by name, and never occurs with a variant.
func (o Options) checkFaults(v seasons.Variant, kinds []torture.Kind) error {
	if o.Faults == cli.Everything {
		return nil
	}
	for _, k := range kinds {
		if needs := k.Needs(v, v.Usual(o.Processes)); needs != "" {
			return cli.Usagef("--faults %s with %s: expected a variant %s, or a list without %s",
				o.Faults, v.Name, needs, k)
		}
	}
	return nil
}

// rate is the bandwidth of a history. With all faults, every fifth seed has thin links. A Byzantine
// variant needs a longer time-out for those (docs/byzantine.md), and long values would only queue there.
func (o Options) rate(v seasons.Variant, seed uint64) bandwidth.Rate {
	suitsThinLinks := v.Liars == nil && !o.LongValues
	if o.Bandwidth == "" && o.Faults == cli.Everything && seed%5 == 0 && suitsThinLinks {
		return 20 * bandwidth.Mbit
	}
	rate, _ := bandwidth.Parse(o.Bandwidth) // Plan has checked it, and an empty one is no limit.
	return rate
}

func (o Options) lies() string { return cmp.Or(o.Lies, cli.Everything) }

// liars returns as many processes as may lie. Those of seed 1 begin with the first leader.
func (o Options) liars(v seasons.Variant, seed uint64) (all []process.ID) {
	if v.Liars == nil || o.Lies == "none" {
		return nil
	}
	n := uint64(o.Processes)
	for i := range uint64(v.Liars(o.Processes)) {
		all = append(all, process.ID(((seed-1)%n+i)%n+1))
	}
	return all
}

func (o Options) checkNumbers() error {
	switch {
	case o.Processes < 1 || o.Processes > node.MaxProcesses:
		return cli.Usagef("--processes %d: expected 1 to %d", o.Processes, node.MaxProcesses)
	case o.Clients < 1 || o.Clients > MaxClients:
		return cli.Usagef("--clients %d: expected 1 to %d", o.Clients, MaxClients)
	case o.Histories < 1:
		return cli.Usagef("--histories %d: expected at least 1", o.Histories)
	case o.Network != Proxies && o.Network != Namespaces:
		return cli.Usagef("--network %q: expected %s or %s", o.Network, Proxies, Namespaces)
	}
	return errors.Join(cli.CheckPositive("duration", o.Duration), cli.CheckPositive("settle", o.Settle),
		cli.CheckPositive("check", o.Check))
}
