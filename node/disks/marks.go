package disks

import (
	"errors"
	"os"
	"path"
	"path/filepath"
	"time"

	"paxon/internal/durable"
)

// This file keeps a block or a fence readable while NFS replaces it by two renames. "Marks" in the package
// comment has the argument.

// maxLooks bounds how often a reader looks for a file that is being replaced. A look misses the file only if
// it spans two replacements.
const maxLooks = 3

// markOf returns the name of a file's mark. Builds without marks take 017 for a file of key 17, so they
// remove it with the block.
func markOf(name string) string {
	dir, base := path.Split(name)
	return dir + "0" + base
}

// goneError reports a file that has a mark, and is under neither of its names.
type goneError struct{ file string }

func (e *goneError) Error() string {
	return e.file + " is missing, but its mark " + markOf(filepath.Base(e.file)) +
		" shows that it was written: if this lasts with the mount options " + safeOptions +
		", replace the disk"
}

// markedContent is content for a block or a fence. A file that has a mark never counts as absent.
func (a *attached) markedContent(name string) (content []byte, exists bool, err error) {
	content, exists, err = a.content(name)
	if err != nil || exists {
		return content, exists, err
	}
	marked, err := a.exists(markOf(name))
	if err != nil || !marked {
		return nil, false, err
	}
	for range maxLooks {
		pending, pendingErr := a.pending(name)
		// The name counts first. While it is there, the temporary file may belong to a write that never ends.
		content, exists, err = a.content(name)
		if err != nil || exists {
			return content, exists, err
		}
		if pendingErr != nil {
			return nil, false, pendingErr
		}
		if pending != nil {
			return pending, true, nil
		}
	}
	return nil, false, &goneError{filepath.Join(a.path, name)}
}

// pending returns the content of the temporary file of a block or a fence. It is nil unless that is whole.
func (a *attached) pending(name string) ([]byte, error) {
	content, _, err := a.content(name + durable.TempSuffix)
	if err != nil {
		return nil, err
	}
	if _, _, _, wrong := parseBlock(content); wrong != "" {
		return nil, nil
	}
	return content, nil
}

// replaceMarked is replace for a block or a fence.
func (a *attached) replaceMarked(base string, content []byte) (err error) {
	if !a.onNFS {
		return a.replace(base, content)
	}
	defer a.timeFsync(time.Now(), &err)
	name := path.Join(dirOf(a.self), base)
	temporary := name + durable.TempSuffix
	marked, err := a.exists(markOf(name))
	if err != nil {
		return err
	}
	if marked {
		if err := a.finishReplacement(name); err != nil {
			return err
		}
	}
	if err := a.create(temporary, content); err != nil {
		_ = a.names.Remove(temporary) // It may fill the disk. If it stays, the next write overwrites it.
		return err
	}
	if !marked {
		if err := a.mark(name); err != nil {
			return err
		}
	}
	// After an error of the rename, the temporary file stays: it may be the only copy.
	return a.names.Rename(temporary, name)
}

// finishReplacement makes the last rename of an interrupted write, if the name is missing. The next write
// would otherwise truncate the only copy.
func (a *attached) finishReplacement(name string) error {
	there, err := a.exists(name)
	if err != nil || there {
		return err
	}
	pending, err := a.pending(name)
	if err != nil || pending == nil {
		return err
	}
	return a.names.Rename(name+durable.TempSuffix, name)
}

// mark gives a file its mark. An NFS server makes a new name durable before it answers, so no crash keeps a
// later rename and loses the mark.
func (a *attached) mark(name string) error {
	mark, err := a.names.OpenFile(markOf(name), os.O_WRONLY|os.O_CREATE|a.flag, 0o666)
	if err != nil {
		return err
	}
	return mark.Close()
}

// create writes and fsyncs a file.
func (a *attached) create(name string, content []byte) error {
	f, err := a.names.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC|a.flag, 0o666)
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}
