package dirguard

import (
	"errors"
	"fmt"
	"time"

	"paxon/node/internal/volumes"
	"paxon/node/storage"
)

// checkEvery is the time between two checks of the directory.
const checkEvery = 2 * time.Second

const goneManual = `"The directory is gone" in docs/recovery.md`

// ErrGone is node.ErrDirectoryGone.
var ErrGone = errors.New("the directory of the process is gone")

// Watch notices that the directory is gone, and that it is back. The log writes to open files, so no
// write shows that. After each check it stores the watermarks of the peers. It runs on a goroutine of its
// own until the process stops, so a slow disk holds up nothing else.
func (g *Guard) Watch() {
	for last := false; !last; {
		select {
		case <-time.After(checkEvery):
		case <-g.toldMark:
		case <-g.Stopped.Done(): // A restart may follow a move at once.
			last = true
		}
		g.checkDirectory()
		g.saveMarks()
	}
}

func (g *Guard) checkDirectory() {
	found, err := g.Storage.Locate()
	switch {
	case err != nil: // The last finding stands.
	case found.Copy != "":
		g.setGone(g.barCopy(found))
	case found.Missing != "":
		g.setGone(fmt.Errorf("%s is missing or is another file, as after a move, or a late mount of the "+
			"true directory", found.Missing))
	case g.Gone() != nil:
		g.setBack()
	}
}

// barCopy bars a copy, and returns the finding. The bar is inside the copy, so that it goes with the copy.
func (g *Guard) barCopy(found storage.Whereabouts) error {
	why := fmt.Errorf("%s %s, and lacks the later votes", found.Missing, copiedWhileRunning)
	if err := (Dir{g.Dir.FS, found.Copy}).barUnlessBarred(why); err != nil {
		return fmt.Errorf("%w: never start the process on that copy, which cannot be barred: %w", why, err)
	}
	return fmt.Errorf("%w: the copy is barred, and the process must be replaced", why)
}

// setGone makes the process unready. It logs each new finding once. The right steps depend on a cause that
// only the operator knows, so the message leaves them to the manual.
func (g *Guard) setGone(finding error) {
	const advice = "do not restart or stop the process before you have read " + goneManual
	err := fmt.Errorf("node: %w: %w; %s", ErrGone, finding, advice)
	before := g.gone.Swap(&err)
	if before == nil || (*before).Error() != err.Error() {
		g.Log.WithError(err).Error("the directory is gone")
	}
}

// setBack ends the state of setGone. A sound folder has a bar if it came back during barCopy, or if only
// files in it were exchanged.
func (g *Guard) setBack() {
	err := errors.Join(g.Dir.liftBarOfCopy(), g.Dir.ofLog().liftBarOfCopy())
	if err != nil {
		g.Log.WithError(err).Error("the log is back, but its directory is still barred")
		return
	}
	g.gone.Store(nil)
	g.Log.Info("the directory is back")
}

// Gone returns an error that matches ErrGone while that holds, and otherwise nil. It never waits.
func (g *Guard) Gone() error {
	if err := g.gone.Load(); err != nil {
		return *err
	}
	return nil
}

// CheckMounted refuses a start at or below a mount point of /etc/fstab that lacks its volume. The true
// directory is probably on that volume, and the one below the mount point is empty or outdated. The error is
// no *node.ConfigError, so that a supervisor tries again.
func (d Dir) CheckMounted() error {
	point := volumes.Missing(d.FS, d.Path)
	if point == "" {
		return nil
	}
	return fmt.Errorf("node: %s may be empty or outdated, because %s has a volume for %s "+
		"that is not mounted: mount it, or remove that line if the volume is no longer in use",
		d.Path, volumes.Fstab, point)
}
