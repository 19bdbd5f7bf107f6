package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"paxon/client"
	"paxon/internal/wait"
	"paxon/process"
)

// mostRepeats keeps the history short enough for the checker, and bounds the number of proxies.
const mostRepeats = 10

func faultNames() []string { return []string{"kill", "kill-all", "pause", "cut", "replace", "split"} }

// fewestToSplit is the fewest processes whose halves both have several. Among fewer, a split is a cut.
const fewestToSplit = 4

// schedule returns the faults of a trial in their order.
func (t *trial) schedule() []string {
	all := slices.Repeat(t.faults, t.repeat)
	t.random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// fault makes one fault, and ends it. Every second one hits the leader, beginning with the first.
func (t *trial) fault(ctx context.Context, kind string) error {
	at := t.random.IntN(len(t.serving))
	if len(t.verdict.faults)%2 == 0 {
		at = t.leader(ctx, at)
	}
	m, other := t.serving[at], (at+1)%len(t.serving)
	t.verdict.faults = append(t.verdict.faults, fmt.Sprint(kind, " ", m.id))
	told := &t.verdict.faults[len(t.verdict.faults)-1]
	switch kind {
	case "kill":
		return t.restart(ctx, m)
	case "kill-all":
		*told = kind
		return t.restart(ctx, t.serving...)
	case "pause":
		m.child.Pause()
		defer m.child.Resume()
		return wait.For(ctx, t.outage)
	case "cut":
		return t.cut(ctx, at, other, m)
	case "split":
		ring, half := slices.Repeat(t.serving, 2), len(t.serving)/2
		for _, with := range ring[at+1 : at+half] {
			*told += "+" + with.id.String()
		}
		return t.cut(ctx, at, (at+half)%len(t.serving), ring[at:at+half]...)
	default:
		if t.fixed(ctx, m) {
			*told = "no replace (the members are fixed)"
			t.verdict.skipped++
			return nil
		}
		return t.replace(ctx, at, other)
	}
}

// leader returns the endpoint of the leader, as one endpoint knows it. Without a leader it returns that one.
func (t *trial) leader(ctx context.Context, at int) int {
	ctx, cancel := context.WithTimeout(ctx, t.patience)
	defer cancel()
	if status, err := t.probes[at].Status(ctx, t.serving[at].clients); err == nil {
		for i, m := range t.serving {
			if uint64(m.id) == status.Leader {
				return i
			}
		}
	}
	return at
}

func (t *trial) restart(ctx context.Context, members ...*member) error {
	kill(members...)
	if err := wait.For(ctx, t.outage); err != nil {
		return err
	}
	return t.start(members...)
}

// cut breaks all links between some processes and the rest, while clients still reach all. One endpoint is on
// each side. Meanwhile a put at the other one precedes a read at this one. An answer to that read ends the
// fault early: it is stale, or this side is a quorum. The checker tells which.
func (t *trial) cut(ctx context.Context, at, other int, side ...*member) (err error) {
	hold := t.random.IntN(2) == 0
	var mends []func() error
	defer func() {
		for _, mend := range mends {
			err = errors.Join(err, mend())
		}
	}()
	for _, from := range t.all {
		for _, to := range t.all {
			if slices.Contains(side, from) == slices.Contains(side, to) {
				continue
			}
			mend, failure := t.links.Cut(from.id, to.id, hold)
			if failure != nil {
				return failure
			}
			mends = append(mends, mend)
		}
	}
	outage, cancel := context.WithTimeout(ctx, t.outage)
	defer cancel()
	if persist(outage, t.put(other)) == nil {
		_ = persist(outage, t.get(at)) // The history has the outcome.
	}
	return context.Cause(ctx)
}

// fixed reports whether the variant refuses all edits.
func (t *trial) fixed(ctx context.Context, m *member) bool {
	refused, _ := errors.AsType[*client.RefusedError](t.edit(ctx, m, client.Edit{Cancel: true}))
	return refused != nil && strings.Contains(refused.Message, "an edit of a cluster of")
}

// replace destroys the process at an endpoint with its disk. A new process takes the endpoint.
func (t *trial) replace(ctx context.Context, at, other int) error {
	lost := t.serving[at]
	next := t.all[slices.IndexFunc(t.all, func(m *member) bool { return m.starts == 0 })]
	kill(lost)
	t.serving[at], next.clients = next, lost.clients
	if err := errors.Join(os.RemoveAll(t.path(lost, "")), t.start(next)); err != nil {
		return err
	}
	e := client.Edit{
		Add: []process.ID{next.id}, Remove: []process.ID{lost.id},
		Addresses: map[process.ID]string{next.id: next.nowhere.Address()},
	}
	return t.insist(ctx, fmt.Sprintf("%v replaces %v", next.id, lost.id), func(ctx context.Context) error {
		return t.edit(ctx, t.serving[other], e)
	})
}

func (t *trial) edit(ctx context.Context, at *member, e client.Edit) error {
	operator, err := client.New("http://" + at.operators)
	if err != nil {
		return err
	}
	defer operator.Close()
	ctx, cancel := context.WithTimeout(ctx, t.patience)
	defer cancel()
	_, err = operator.Edit(ctx, e)
	return err
}
