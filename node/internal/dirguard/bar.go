package dirguard

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/internal/text"
	"paxon/node/internal/order"
)

// Dir is the directory of a process, or a folder in it.
type Dir struct {
	FS   vfs.FS
	Path string
}

func (d Dir) file(name string) string { return d.FS.PathJoin(d.Path, name) }

// ofLog returns the folder of the log, which may be a copy in a sound directory.
func (d Dir) ofLog() Dir { return Dir{d.FS, d.file("log")} }

// A process that has found its own order to be wrong must not serve it again. A supervisor would restart it,
// and it would answer clients until it finds that out once more. So it leaves a file that bars later starts.
// The same file bars the founder of a second cluster, and the copy of a running process's directory.
const (
	barredName   = "barred.json"
	barredFormat = 1
)

// The two findings that bar a founder. The file has no field for them, so wayBack looks for these words in
// the reason. Released builds have stored the same words, so they must not change.
const (
	hasBegunSecondCluster   = "has begun a second cluster"   // The founder may have decided something.
	couldBeginSecondCluster = "could begin a second cluster" // It has decided nothing.
)

// copiedWhileRunning is the finding that bars a copy. These words are stored too.
const copiedWhileRunning = "was replaced by a copy while the process ran"

// wayBack gives the steps for a copy, or for a founder that a peer has refused.
func wayBack(reason string) string {
	if strings.Contains(reason, copiedWhileRunning) {
		return "keep " + barredName + ", and replace the process; without a majority, restore a backup as " +
			"a new cluster: see " + goneManual + "; but if nothing was copied while the process ran, " +
			`first read "A false bar" in node/released/early.md`
	}
	const lift = "delete only " + barredName + ", and start again"
	if strings.Contains(reason, couldBeginSecondCluster) {
		return "bring back the right directory (by dir or the mount, never from a backup), " + lift +
			"; if that directory is lost, replace the process"
	}
	return `save both clusters by "paxon backup", and choose one; to keep that of the peer, move this ` +
		"directory away, and bring back the right one (never from a backup) or replace the process; " +
		"to give up that of the peer, stop its processes, " + lift
}

// barredFile is the content of that file. Any file of the name bars a start, also one that cannot be read.
type barredFile struct {
	Format   int                  `json:"format"`
	Reason   string               `json:"reason"`
	Diverged *order.DivergedError `json:"diverged,omitempty"`
}

// Diverged stops the process for good. It runs on the event loop.
func (g *Guard) Diverged(e *order.DivergedError) { g.bar(e, e) }

// bar stops the process, and bars its directory. It runs on the event loop, so nothing is served meanwhile.
func (g *Guard) bar(why error, diverged *order.DivergedError) {
	if err := g.Dir.writeBarred(why, diverged); err != nil {
		path := g.Dir.file(barredName)
		why = fmt.Errorf("%w; do not start it again, since %s cannot be written: %w", why, path, err)
	}
	if diverged == nil {
		why = fmt.Errorf("%w; %s", why, wayBack(why.Error()))
	}
	g.Fail(why)
}

func (d Dir) writeBarred(why error, diverged *order.DivergedError) error {
	content, err := json.Marshal(barredFile{barredFormat, why.Error(), diverged})
	if err != nil {
		return err
	}
	path := d.file(barredName)
	err = durable.Replace(d.FS, path, content)
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return durable.Replace(d.FS, path, nil) // An empty file bars too, and needs no block.
	}
	return err
}

// barUnlessBarred bars the directory. An earlier reason stays.
func (d Dir) barUnlessBarred(why error) error {
	if _, err := d.FS.Stat(d.file(barredName)); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return d.writeBarred(why, nil)
}

// liftBarOfCopy removes the file that bars the directory, if its reason is a copy.
func (d Dir) liftBarOfCopy() error {
	b, _ := d.readBarred() // A file that cannot be read has no reason, and stays.
	if !strings.Contains(b.Reason, copiedWhileRunning) {
		return nil
	}
	if err := d.FS.Remove(d.file(barredName)); err != nil {
		return err
	}
	return durable.SyncDir(d.FS, d.Path)
}

// deniesAllNames reports whether this user may look up no file of the directory. It tries one that each start
// must read.
func (d Dir) deniesAllNames() bool {
	_, err := d.FS.Stat(d.file("identity.json"))
	return errors.Is(err, os.ErrPermission)
}

// CheckBarred returns why the directory is barred, or nil. In doubt it is barred.
func (d Dir) CheckBarred() error { return cmp.Or(d.checkBar(), d.ofLog().checkBar()) }

// checkBar is CheckBarred for this one folder.
func (d Dir) checkBar() error {
	path := d.file(barredName)
	_, err := d.FS.Stat(path)
	switch {
	case errors.Is(err, os.ErrNotExist), errors.Is(err, syscall.ENOTDIR):
		return nil
	case errors.Is(err, os.ErrPermission) && d.deniesAllNames():
		return nil // The storage refuses that directory, and says what to do.
	case err != nil:
		return fmt.Errorf("node: cannot tell whether %s bars the start: %w: expected a file that can be "+
			"read, or none: check the disk, and start again", path, err)
	}
	why := d.whyBarred()
	return fmt.Errorf("node: %s bars every start, because an earlier one has stopped: %w", path, why)
}

// whyBarred returns the reason in the file that bars the directory, with the steps for the operator. If the
// file cannot be read, it returns that error. The result is never nil.
func (d Dir) whyBarred() error {
	b, err := d.readBarred()
	if err != nil {
		return fmt.Errorf("its reason cannot be read (%w): keep the file, and see %s", err, stopsManual)
	}
	if b.Diverged != nil {
		return b.Diverged
	}
	// An earlier build has put this step into the reason. It is wrong for a founder that has decided nothing.
	const storedStep = `save both by "paxon backup", and choose one: `
	reason := strings.Replace(b.Reason, storedStep, "", 1)
	return fmt.Errorf("%s; %s", text.OneLine(reason), wayBack(reason))
}

func (d Dir) readBarred() (barredFile, error) {
	f, err := d.FS.Open(d.file(barredName))
	if err != nil {
		return barredFile{}, err
	}
	var b barredFile
	err = json.NewDecoder(f).Decode(&b)
	return b, errors.Join(err, f.Close())
}
