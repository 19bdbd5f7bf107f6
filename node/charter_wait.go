package node

import (
	"context"
	"fmt"
	"time"

	"paxon/internal/report"
)

// remindTime is how often a waiting founder repeats its offer, and checks whether its log is up to date.
const remindTime = time.Second

const foundersManual = `see "Founders" in docs/members.md`

// Founding returns a *StalledError while this process is a founder that waits for the other founders, and nil
// afterwards. The error says whom it awaits. Such a process has never voted, and decides nothing.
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
	waits := fmt.Sprintf("%v is on a new directory, and %s", f.host.id, report.Founding)
	ranBefore := fmt.Sprintf("if %v has run before, stop it, and correct dir or the mount", f.host.id)
	switch {
	case len(absent) > 0 && f.clusterExists():
		return fmt.Sprintf("%s: it is not connected to %s: %s; otherwise keep peers as it is, because the "+
			"cluster exists already: start the missing founders, or replace %v by a process with a new "+
			"number: %s", waits, names(absent), ranBefore, f.host.id, foundersManual)
	case len(absent) > 0 && len(f.charter) > 0:
		return fmt.Sprintf("%s: it is not connected to %s: start all founders on the directories that they "+
			"have just used; if one is lost, %s", waits, names(absent), foundersManual)
	case len(absent) > 0:
		return fmt.Sprintf("%s: it is not connected to %s: %s; otherwise start all founders, or, if the "+
			"cluster has never served, list only the present ones under peers and add the others later: "+
			"first %s", waits, names(absent), ranBefore, foundersManual)
	case f.listens:
		return fmt.Sprintf("%s: it listens for %v whether a member knows it: %s",
			waits, listeningTime, ranBefore)
	}
	for _, p := range f.others() {
		switch o, told := f.offers[p]; {
		case !told || o.accepts() || o.Terms == f.terms:
		case o.Terms == "":
			return fmt.Sprintf("%s: the file of %v has join: %s", waits, p, foundersManual)
		default:
			return fmt.Sprintf("%s: its founders are %s, and those of %v are %.200s: correct the wrong "+
				"file; a newcomer needs join", waits, f.terms, p, o.Terms)
		}
	}
	return fmt.Sprintf("%s: not all founders have agreed yet: if that lasts, %s", waits, foundersManual)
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
