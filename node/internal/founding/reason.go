package founding

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"paxon/internal/report"
	"paxon/internal/wait"
	"paxon/process"
)

// remindTime is how often a waiting founder repeats its offer, and checks whether its log is up to date.
const remindTime = time.Second

const foundersManual = `see "Founders" in docs/members.md`

// remind logs each new reason for waiting, and repeats the offer. It runs on a goroutine of its own.
func (f *Founding) remind() {
	ticks := time.NewTicker(remindTime)
	defer ticks.Stop()
	logged, awaited := "", f.awaited
	for {
		select {
		case <-ticks.C:
		case <-awaited:
			awaited = nil // Further calls must not make it repeat the offer.
		case <-f.done:
			return
		case <-f.Stopped.Done():
			return
		}
		if reason := f.Reason(); reason != logged && f.Waits() {
			logged = reason
			f.Log.Warn(reason)
		}
		_ = f.Do(f.Stopped, f.tellAll) // It fails only once the process has stopped.
	}
}

// Awaited says that a call waits for the founding. If only a person can end that wait, the log tells the
// remedy at once, because a call without a deadline returns no error. Any goroutine may call it.
func (f *Founding) Awaited() {
	if f.AwaitsInit() {
		wait.Wake(f.awaited)
	}
}

// Reason says why the founder waits, and what to do. Any goroutine may call it.
func (f *Founding) Reason() string {
	absent := f.absent()
	f.mu.Lock()
	defer f.mu.Unlock()
	waits := fmt.Sprintf("%v is on %s, and %s", f.Self, f.origin(), report.Founding)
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
	return fmt.Sprintf("%s: if the cluster is new, run \"paxon init\" once, at one founder, or call Init "+
		"there (a test may set autoInit instead); otherwise stop %v, and look for the missing directories: "+
		"correct dir or the mount%s: %s",
		waits, f.Self, fact, foundersManual)
}

// origin describes the directory of this founder.
func (f *Founding) origin() string {
	if f.restored {
		return "a restored directory"
	}
	return "a new directory"
}

// hasRun describes the case in which this founder is on the wrong directory. A restored one has usually run
// in the old cluster, which does no harm.
func (f *Founding) hasRun() string {
	if f.restored {
		return "has run in the restored cluster before"
	}
	return "has run before"
}

// obstacle returns what keeps the founders from agreeing, apart from a missing permission, and what to do.
// The fact is empty if none is known. The caller has locked mu.
func (f *Founding) obstacle(absent []process.ID) (fact, advice string) {
	ranBefore := fmt.Sprintf("if %v %s, stop it, and correct dir or the mount", f.Self, f.hasRun())
	missing := "it is not connected to " + Names(absent)
	switch {
	case len(absent) > 0 && f.clusterExists():
		return missing, fmt.Sprintf("%s; otherwise keep peers as it is, because the cluster exists already: "+
			"start the missing founders, or replace %v by a process with a new number: %s",
			ranBefore, f.Self, foundersManual)
	case len(absent) > 0 && f.phase() >= agreeing:
		return missing, "start all founders on the directories that they have just used; if one is lost, " +
			foundersManual
	case len(absent) > 0:
		return missing, ranBefore + "; otherwise start all founders, or, if the cluster has never served, " +
			"list only the present ones under peers and add the others later: first " + foundersManual
	case f.Listens():
		return fmt.Sprintf("it listens for %v whether a member knows it", listeningTime), ranBefore
	}
	for _, p := range f.others() {
		switch o, told := f.offers[p]; {
		case !told || o.accepts() || o.Terms == f.Terms:
		case o.Terms == "":
			return fmt.Sprintf("the file of %v has join", p), foundersManual
		default:
			return fmt.Sprintf("its founders are %s, and those of %v are %.200s", f.Terms, p, o.Terms),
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
func (f *Founding) clusterExists() bool {
	for _, o := range f.offers {
		votes := !o.Waits && len(o.Directories) > 0
		if votes || o.accepts() {
			return true
		}
	}
	return false
}

// Names returns processes in ascending order as text to compare.
func Names(list []process.ID) string {
	all := make([]string, len(list))
	for i, id := range list {
		all[i] = id.String()
	}
	return strings.Join(all, ", ")
}
