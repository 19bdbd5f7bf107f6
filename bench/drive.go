package bench

import (
	"context"
	"encoding/json"
	"errors"
	"path/filepath"
	"time"
)

// Unlisted is a System for one measurement alone. The function Systems leaves it out.
type Unlisted interface {
	System
	// Unlisted is never called.
	Unlisted()
}

// Callee is a Member with requests of its own.
type Callee interface {
	Member
	// Call carries out a request of Driven.Call, one at a time. The answer travels as JSON.
	Call(ctx context.Context, request json.RawMessage) (answer any, err error)
}

// Driven is a cluster without a load. Members count from 0. Calls for different members may run at once.
type Driven struct{ cluster *cluster }

// Drive starts a cluster of the first setting, each member in a process of its own, and calls use.
// Afterwards no process and no file of the cluster is left.
func Drive(ctx context.Context, config Config, use func(Driven) error) error {
	return prepared(ctx, config, false, func(r *run) error {
		s := r.settings[0]
		s.InProcess = false
		return r.onCluster(ctx, s, "driven", func(c *cluster, _ string) error { return use(Driven{c}) })
	})
}

// Leader waits until all running members have had the same leader for a while, and returns it.
func (d Driven) Leader(ctx context.Context) (member int, err error) {
	id, err := d.cluster.leader(ctx)
	return memberOf(id), err
}

// Call passes a request to a member, which must be a Callee, and decodes its answer. A *StallError names
// what was awaited if the answer takes much longer than extra.
func (d Driven) Call(
	ctx context.Context, member int, what string, extra time.Duration, asked, answer any,
) error {
	encoded, err := json.Marshal(asked)
	if err != nil {
		return err
	}
	call := request{Do: doCall, Call: encoded}
	replies, err := askAll(ctx, what, extra, d.cluster.children[member:member+1], call)
	if err != nil {
		return err
	}
	return json.Unmarshal(replies[0].Answer, answer)
}

// Kill ends a member by SIGKILL, and returns when it is gone.
func (d Driven) Kill(member int) { d.cluster.children[member].crash() }

// Dir returns Setup.Dir of a member.
func (d Driven) Dir(member int) string {
	return filepath.Join(d.cluster.children[member].dir, idOf(member).String())
}

// Restart starts a killed member again, with its address and its directory.
func (d Driven) Restart(ctx context.Context, member int) error { return d.cluster.restart(ctx, member) }

// call passes a request on to the member of this process.
func (c *child) call(asked json.RawMessage) (r reply, err error) {
	var callee Callee
	if len(c.members) == 1 {
		callee, _ = c.members[0].Member.(Callee)
	}
	if callee == nil {
		return r, errors.New("a call that no member takes: expected one member in this process, a Callee")
	}
	answer, err := callee.Call(c.ctx, asked)
	if err == nil {
		r.Answer, err = json.Marshal(answer)
	}
	return r, err
}
