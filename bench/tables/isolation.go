package tables

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/omega"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// isolated are the columns of §3.3: which process is isolated, −1 for none. The first process leads.
func isolated() []int { return []int{-1, 1, 0} }

func isolatedNames() []string {
	return []string{"nobody isolated", "a process", "the leader, or process 1"}
}

// etcdTimes are etcd's own where it is not told otherwise.
func etcdTimes() Timing { return Timing{Heartbeat: 100 * time.Millisecond, Election: time.Second} }

// byTimeout replaces a leader by its time-out alone, as the systems in the paper do.
func byTimeout() seasons.Options {
	o := seasons.DefaultOptions()
	o.Omega.Failover = omega.ByTimeout
	return o
}

// likeEtcd has the time-out of etcd in the place of Paxon's.
func likeEtcd() seasons.Options {
	o := byTimeout()
	o.Omega.Timeout = etcdTimes().Election
	return o
}

func (c contender) failsOver() bool { return c.options.Omega.Failover != omega.ByTimeout }

// allLed are the compositions that stand beside CASPaxos.
func allLed() (all []contender) {
	add := func(variant string, o seasons.Options) {
		c := contender{name: broadcastName(variant) + ", defaults", variant: variant, options: o}
		if !c.failsOver() {
			c.name = fmt.Sprintf("%s, time-out %v", broadcastName(variant), o.Omega.Timeout)
		}
		all = append(all, c)
	}
	add(catalog.Default, seasons.DefaultOptions())
	for _, v := range variants() {
		add(v, byTimeout())
	}
	add(catalog.Default, likeEtcd())
	return all
}

// phases is at how many places between two heartbeats the isolation begins.
const phases = 5

// promised is how many registers process 1 has the promises for, beside that of its client.
const promised = 100

// simulateIsolation returns the rows of §3.3 in virtual time.
func simulateIsolation() (rows []Row, err error) {
	return new(runner).isolations(context.Background(), Simulated)
}

// isolations measures all contenders in turn, with each process of the columns isolated.
func (r *runner) isolations(ctx context.Context, from Source) (rows []Row, err error) {
	changes := contender{name: "CASPaxos", changes: new(caspaxos.DefaultOptions()), promised: promised}
	all := append([]contender{changes}, allLed()...)
	if from == Machine && r.etcd != nil {
		// These times of etcd are as near to those of Paxon as they come.
		quicker := Timing{Heartbeat: 50 * time.Millisecond, Election: 300 * time.Millisecond}
		for _, t := range []Timing{quicker, etcdTimes()} {
			all = append(all, contender{name: fmt.Sprintf("etcd, time-out %v", t.Election), timing: &t})
		}
	}
	for _, c := range all {
		rows = append(rows, Row{c.name, from, make([]Cell, len(isolated()))})
	}
	rounds := r.Repeat
	if from == Simulated {
		rounds = phases
	}
	return rows, r.fill(rows, rounds, func(i, round int) (values []float64, err error) {
		when := isolation{Before: r.After / 2, After: r.After}
		if from == Simulated {
			later := seasons.DefaultOptions().Omega.Interval * time.Duration(round) / phases
			when = isolation{Before: steady + later, After: after}
		}
		for _, p := range isolated() {
			when.Process = p
			if err := r.on(ctx, from, all[i], beside(), func(l looping) error {
				longest, err := l.unavailable(ctx, when)
				values = append(values, milliseconds(longest))
				return err
			}); err != nil {
				return nil, err
			}
		}
		return values, nil
	})
}

// isolation is the table of §3.3.
func (r *runner) isolation(ctx context.Context) (Result, error) {
	simulated, err := r.isolations(ctx, Simulated)
	if err != nil {
		return Result{}, err
	}
	what := fmt.Sprintf("the longest wait for a round of the loop of a client at another process, with a "+
		"round trip of %v; a heartbeat every %v; the paper asks not to compare systems by windows, which "+
		"are a matter of configuration", besideTrip, seasons.DefaultOptions().Omega.Interval)
	virtual := Table{
		Name: "isolation-simulated", Title: "The longest wait when a process is isolated", Unit: "ms",
		Measures: "longest wait",
		Columns:  isolatedNames(), Rows: slices.Concat(paperWindows(), simulated),
		Conditions: []string{
			"virtual time: nothing for computing and disks; median of " + fmt.Sprint(phases) +
				" beginnings between two heartbeats, with the range", what,
			fmt.Sprintf("process 1 of CASPaxos has the promises for %d registers more than the others",
				promised),
		},
	}
	measured, err := r.isolations(ctx, Machine)
	if err != nil {
		return Result{}, err
	}
	here := Table{
		Name: "isolation-machine", Title: "The longest wait when a process is isolated, on this machine",
		Unit: "ms", Measures: "longest wait",
		Columns: isolatedNames(), Rows: slices.Concat(paperWindows(), measured),
		Conditions: append(r.real(), what,
			fmt.Sprintf("etcd's client asks again after %v, for a request may be lost with the leader",
				beside().Patience())),
	}
	paper := paperWindows()[:2]
	return Result{
		Tables: []Table{virtual, here},
		Pictures: []Drawn{
			{virtual.Name, bars(virtual, slices.Concat(paper, simulated))},
			{here.Name, bars(here, slices.Concat(paper, measured))},
		},
	}, nil
}
