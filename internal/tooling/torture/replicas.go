package torture

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"sync"
	"time"

	"paxon/history"
	"paxon/history/journals"
	"paxon/internal/journal"
	"paxon/machine"
	"paxon/tob"
)

// Events counts the work of the replicas of a MachineRound. The first three are sampled, so they are lower
// bounds.
type Events struct {
	Images      int // Written.
	Truncations int
	Installs    int // Images that were fetched from a peer.
	Absences    int // Checks of SM5.
	Terms       int // Those with a command in the final journal.
}

// Add adds the counts of another round.
func (e *Events) Add(f Events) {
	e.Images += f.Images
	e.Truncations += f.Truncations
	e.Installs += f.Installs
	e.Absences += f.Absences
	e.Terms += f.Terms
}

// replicas is the workload of MachineRound.
type replicas struct {
	*round
	http    *http.Client
	keepers []*member // The processes that run the machine.

	known    sync.Mutex // Guards the rest.
	journal  journals.History
	events   Events
	statuses map[*session]machine.Status // The last one of each start.
	spoiled  *member                     // Its state may be lost: it has answered no read since a fault.
	since    int64                       // The end of that fault, on the clock of the history.
	wrong    *member                     // Its clock steps. It is nil before the first fault Clock.
}

// MachineRound is Round for processes that run package journal. It needs Config.Files. The error names the
// property, if one of SM1 to SM8 is violated.
func MachineRound(ctx context.Context, config Config) (Report, error) {
	r := &replicas{
		round: newRound(config), statuses: map[*session]machine.Status{},
		http: &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 2 * config.Clients}},
	}
	defer r.http.CloseIdleConnections()
	err := r.run(ctx, r)
	r.events.Terms = countTerms(r.journal.Final)
	report := Report{Journal: r.journal, Events: r.events, Faults: r.faults, Loss: r.loss}
	if err != nil {
		return report, err // The check needs the final journal.
	}
	switch report.Result = journals.Check(r.journal, config.Check); report.Result.Verdict {
	case history.Violation:
		err = errors.New("violation of " + report.Result.Reason)
	case history.Undecided:
		err = &violationError{Verdict: history.Undecided}
	case history.OK:
	}
	return report, errors.Join(err, r.lossErr)
}

func (r *replicas) clients() (all []func(context.Context) error) {
	for _, m := range r.correct() {
		if r.Variant.Roles.Keeps(m.id) {
			r.keepers = append(r.keepers, m)
			all = append(all, func(ctx context.Context) error { return r.watch(ctx, m) }, r.employer(m))
		}
	}
	for i := range r.Clients {
		c := &commander{chooser: newChooser(r.round, i, r.keepers), replicas: r}
		all = append(all, c.run)
	}
	return all
}

// watch views one replica until ctx ends.
func (r *replicas) watch(ctx context.Context, m *member) error {
	for wait(ctx, longestThink) {
		if s := m.enter(); s != nil {
			_, err := r.call(s, new(0), request{kind: journals.View}, longestRead)
			if s.leave(); err != nil {
				return err
			}
		}
	}
	return nil
}

// room is small, like the files of package journal.
func (*replicas) room() uint64 { return mostRoom / 8 }

// spoil lets one replica at a time lose its state, if there may be another one: see copied.
func (r *replicas) spoil(m *member, fault func() error) error {
	r.known.Lock()
	free := r.spoiled == nil && len(r.keepers) > 1 && r.Variant.Roles.Keeps(m.id)
	if free {
		r.spoiled, r.since = m, math.MaxInt64
	}
	r.known.Unlock()
	if !free {
		return nil
	}
	err := fault()
	r.known.Lock()
	defer r.known.Unlock()
	r.since = r.recorder.now()
	return err
}

// copied reports whether another replica has all that a stopped one has. With auxiliaries or a single
// founder, the stopped one may have been the only member. A read at another replica shows that it was not.
func (r *replicas) copied(stopped *member) bool {
	mayBeAlone := r.Variant.Roles.Assisted() || r.Processes == 1
	return !mayBeAlone || slices.ContainsFunc(r.keepers, func(m *member) bool {
		if m == stopped {
			return false
		}
		s := m.enter()
		if s == nil {
			return false
		}
		defer s.leave()
		ctx, cancel := context.WithTimeout(s.ctx, longestRead)
		defer cancel()
		reply, err := journal.Call(ctx, r.http, s.machine.URL(), journal.Request{Kind: journals.Read})
		return err == nil && reply.Outcome == journals.Done
	})
}

func (r *replicas) write(ctx context.Context, s *session, value string) (tob.Position, error) {
	q := journal.Request{Kind: journals.Do, Command: payloadOf(value)}
	reply, err := journal.Call(ctx, r.http, s.machine.URL(), q)
	if reply.Outcome != journals.Done {
		return tob.Position{}, err
	}
	return reply.At, err
}

func (r *replicas) tail(ctx context.Context, s *session, known []history.Entry) ([]history.Entry, error) {
	q := journal.Request{Kind: journal.Tail, From: len(known)}
	reply, err := journal.Call(ctx, r.http, s.machine.URL(), q)
	var entries []history.Entry
	for _, e := range reply.Entries {
		entries = append(entries, history.Entry{At: e.At, Value: e.Value})
	}
	return entries, err
}

// request is a journal.Request whose command is given by its value.
type request struct {
	kind          journals.Kind
	value, ticket string
}

// call makes one call and records it in a lane. A command of unknown outcome keeps that lane for itself.
func (r *replicas) call(s *session, lane *int, q request, timeout time.Duration) (journal.Reply, error) {
	ctx, cancel := context.WithTimeout(s.ctx, timeout)
	defer cancel()
	o := journals.Operation{Kind: q.kind, Client: *lane, Process: s.process, Value: q.value}
	if q.kind == journal.InTerm || q.kind == journal.AsLeader {
		o.Kind, o.InTerm = journals.Do, true
	}
	o.Call = r.recorder.now()
	reply, err := journal.Call(ctx, r.http, s.machine.URL(),
		journal.Request{Kind: q.kind, Command: payloadOf(q.value), Ticket: q.ticket})
	if err != nil {
		return reply, fmt.Errorf("%v: %w", s.process, err)
	}
	o.Answer, o.Return = reply.Answer, r.recorder.now()
	if o.InTerm && o.Outcome == journals.NoEffect && o.Job.Term == 0 {
		return reply, nil // The replica has no term, so it has sent nothing.
	}
	if o.Kind == journals.Do && o.Outcome == journals.Unknown {
		*lane = r.recorder.lane()
	}
	if o.Kind == journals.Do || o.Kind != journal.Session && o.Outcome == journals.Done {
		r.record(s, o, reply)
	}
	return reply, nil
}

func (r *replicas) record(s *session, o journals.Operation, reply journal.Reply) {
	r.known.Lock()
	defer r.known.Unlock()
	switch o.Kind {
	case journal.Whole:
		o.Kind, r.journal.Final = journals.Read, reply.Entries
	case journals.Read:
		if r.spoiled != nil && r.spoiled.id == o.Process && o.Call > r.since {
			r.spoiled = nil
		}
	case journals.View:
		last, now := r.statuses[s], reply.Status
		r.statuses[s] = now
		r.events.Images += int(now.Written - last.Written)
		r.events.Installs += int(now.Fetched - last.Fetched)
		if 0 < last.First && last.First < now.First && !last.NeedsImage && now.Fetched == last.Fetched {
			r.events.Truncations++
		}
	case journals.Do:
	}
	r.journal.Operations = append(r.journal.Operations, o)
}
