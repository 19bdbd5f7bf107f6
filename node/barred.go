package node

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"

	"paxon/internal/text"
	"paxon/node/durable"
)

// A process that has found its own order to be wrong must not serve it again. A supervisor would restart it,
// and it would answer clients until it finds that out once more. So it leaves a file that bars later starts.
const (
	barredName   = "barred.json"
	barredFormat = 1
)

// wayBack gives the steps for a founder that a peer has refused. Only the words of the reason tell whether it
// has decided anything, also in the file of an earlier build.
func wayBack(reason string) string {
	const lift = "delete only " + barredName + ", and start again"
	if strings.Contains(reason, "could begin a second cluster") {
		return "bring back the right directory, " + lift + "; if that directory is lost, replace the process"
	}
	return `save both clusters by "paxon backup", and choose one; to keep that of the peer, move this ` +
		"directory away, and bring back the right one or replace the process; to give up that of the " +
		"peer, stop its processes, " + lift
}

// barredFile is the content of that file. Any file of the name bars a start, also one that cannot be read.
type barredFile struct {
	Format   int            `json:"format"`
	Reason   string         `json:"reason"`
	Diverged *DivergedError `json:"diverged,omitempty"`
}

// diverged stops the process for good. It runs on the event loop.
func (n *Node) diverged(e *DivergedError) { n.bar(n.config, e, e) }

// bar stops the process, and bars its directory. It runs on the event loop, so nothing is served meanwhile.
func (r *running) bar(c Config, why error, diverged *DivergedError) {
	fs, path := c.path(barredName)
	content, err := json.Marshal(barredFile{barredFormat, why.Error(), diverged})
	if err == nil {
		err = durable.Replace(fs, path, content)
	}
	if err != nil {
		why = fmt.Errorf("%w; do not start it again, since %s cannot be written: %w", why, path, err)
	}
	if diverged == nil {
		why = fmt.Errorf("%w; %s", why, wayBack(why.Error()))
	}
	r.fail(why)
}

// deniesAllNames reports whether this user may look up no file of the directory. It tries one that each start
// must read.
func (c Config) deniesAllNames() bool {
	fs, path := c.path("identity.json")
	_, err := fs.Stat(path)
	return errors.Is(err, os.ErrPermission)
}

// checkBarred returns why the directory is barred, or nil. In doubt it is barred.
func (c Config) checkBarred() error {
	fs, path := c.path(barredName)
	_, err := fs.Stat(path)
	switch {
	case errors.Is(err, os.ErrNotExist), errors.Is(err, syscall.ENOTDIR):
		return nil
	case errors.Is(err, os.ErrPermission) && c.deniesAllNames():
		return nil // The storage refuses that directory, and says what to do.
	case err != nil:
		return fmt.Errorf("node: cannot tell whether %s bars the start: %w: expected a file that can be "+
			"read, or none: check the disk, and start again", path, err)
	}
	var b barredFile
	f, err := fs.Open(path)
	if err == nil {
		err = errors.Join(json.NewDecoder(f).Decode(&b), f.Close())
	}
	switch {
	case err != nil:
		err = fmt.Errorf("%w: see %s", err, stopsManual)
	case b.Diverged != nil:
		err = b.Diverged
	default: // An earlier build has put a step into the reason.
		reason := strings.Replace(b.Reason, `save both by "paxon backup", and choose one: `, "", 1)
		err = fmt.Errorf("%s; %s", text.OneLine(reason), wayBack(reason))
	}
	return fmt.Errorf("node: %s bars every start, because an earlier one has stopped: %w", path, err)
}
