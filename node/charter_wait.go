package node

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"paxon/internal/report"
	"paxon/process"
)

// remindTime is how often a waiting founder repeats its offer, and checks whether its log is up to date.
const remindTime = time.Second

const foundersManual = `see "Founders" in docs/members.md`

// Founding returns a *StalledError while this process is a founder that waits for the other founders or for
// Init, and nil afterwards. The error says what it awaits. Such a process has never voted.
func (r *running) Founding() error {
	if !r.founding.waits.Load() {
		return nil
	}
	return &StalledError{r.founding.reason()}
}

// AwaitFounding waits until Founding returns nil. The error is ErrClosed, the failure of the process, or that
// of ctx together with that of Founding.
func (r *running) AwaitFounding(ctx context.Context) error {
	if !r.founding.waits.Load() {
		return nil
	}
	select {
	case <-r.founding.founded:
		return nil
	case <-r.Done():
		return r.Err()
	case <-ctx.Done():
		return r.withFounding(r.cause(ctx))
	}
}

// withFounding adds the error of Founding, if there is one.
func (r *running) withFounding(err error) error {
	if why := r.Founding(); why != nil {
		return fmt.Errorf("%w (%w)", err, why)
	}
	return err
}

// remind logs each new reason for waiting, and repeats the offer. It runs on a goroutine of its own.
func (f *founding) remind() {
	ticks := time.NewTicker(remindTime)
	defer ticks.Stop()
	logged := ""
	for {
		select {
		case <-ticks.C:
		case <-f.founded:
			return
		case <-f.host.Done():
			return
		}
		if reason := f.reason(); reason != logged && f.waits.Load() {
			logged = reason
			f.host.log.Warn(reason)
		}
		_, _ = ask(f.host.stopped, f.host, func() bool { // It fails only once the process has stopped.
			f.tellAll()
			return true
		})
	}
}

// reason says why the founder waits, and what to do. Any goroutine may call it.
func (f *founding) reason() string {
	absent := f.absent()
	f.mu.Lock()
	defer f.mu.Unlock()
	waits := fmt.Sprintf("%v is on %s, and %s", f.host.id, f.origin(), report.Founding)
	if why := f.calledBy(); why != "" {
		return waits + ": " + why
	}
	fact, advice := f.obstacle(absent)
	if !f.awaitsInit() {
		return fmt.Sprintf("%s: %s: %s", waits, cmp.Or(fact, "not all founders have agreed yet"), advice)
	}
	if fact != "" {
		fact = "; besides, " + fact
	}
	return fmt.Sprintf("%s: if the cluster is new, run \"paxon init\" once, at one founder; otherwise stop "+
		"%v, and look for the missing directories: correct dir or the mount%s: %s",
		waits, f.host.id, fact, foundersManual)
}

// origin describes the directory of this founder.
func (f *founding) origin() string {
	if f.restored {
		return "a restored directory"
	}
	return "a new directory"
}

// hasRun describes the case in which this founder is on the wrong directory. A restored one has usually run
// in the old cluster, which does no harm.
func (f *founding) hasRun() string {
	if f.restored {
		return "has run in the restored cluster before"
	}
	return "has run before"
}

// obstacle returns what keeps the founders from agreeing, apart from a missing permission, and what to do.
// The fact is empty if none is known. The caller has locked mu.
func (f *founding) obstacle(absent []process.ID) (fact, advice string) {
	ranBefore := fmt.Sprintf("if %v %s, stop it, and correct dir or the mount", f.host.id, f.hasRun())
	missing := "it is not connected to " + names(absent)
	switch {
	case len(absent) > 0 && f.clusterExists():
		return missing, fmt.Sprintf("%s; otherwise keep peers as it is, because the cluster exists already: "+
			"start the missing founders, or replace %v by a process with a new number: %s",
			ranBefore, f.host.id, foundersManual)
	case len(absent) > 0 && len(f.charter) > 0:
		return missing, "start all founders on the directories that they have just used; if one is lost, " +
			foundersManual
	case len(absent) > 0:
		return missing, ranBefore + "; otherwise start all founders, or, if the cluster has never served, " +
			"list only the present ones under peers and add the others later: first " + foundersManual
	case f.listens:
		return fmt.Sprintf("it listens for %v whether a member knows it", listeningTime), ranBefore
	}
	for _, p := range f.others() {
		switch o, told := f.offers[p]; {
		case !told || o.accepts() || o.Terms == f.terms:
		case o.Terms == "":
			return fmt.Sprintf("the file of %v has join", p), foundersManual
		default:
			return fmt.Sprintf("its founders are %s, and those of %v are %.200s", f.terms, p, o.Terms),
				"correct the wrong file; a newcomer needs join"
		}
	}
	for _, p := range f.others() {
		if o, told := f.offers[p]; told && o.Waits && o.Lot == "" {
			return fmt.Sprintf("%v still listens whether a member knows it", p), "if that lasts, see its log"
		}
	}
	return "", "if that lasts, " + foundersManual
}

// clusterExists reports whether another founder has told that it votes. A shorter list of peers could then
// found a second cluster. The caller has locked mu.
func (f *founding) clusterExists() bool {
	for _, o := range f.offers {
		founded := !o.Waits && len(o.Directories) > 0
		if founded || o.accepts() {
			return true
		}
	}
	return false
}
