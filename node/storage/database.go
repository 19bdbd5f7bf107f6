package storage

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"paxon/internal/durable"
)

// Releases up to commit 2528be8a have the rows in a database of Pebble, in history/. This build cannot read
// that. Its first start makes the table beside the database, in these steps:
//
//	1  It checks that the disk has room for the table.
//	2  It writes the rows, from the log and from saved.rows. If one is missing, it removes the others again.
//	3  It makes the rows and index.json durable.
//	4  It creates the barrier. Until then an earlier release still starts.
//	5  It removes the files of the database.
//
// A start that finds a database takes these steps, whatever else the folder has. So a database that an
// operator has put back never goes unread.

// barrierName is an empty file that keeps earlier releases out of history/. Pebble takes the end of the name
// for the number of its format, and so prints it in its refusal.
const barrierName = "marker.format-version.999999.later-build--read-docs-upgrade-md-first"

var databaseFile = regexp.MustCompile(`^(LOCK|(MANIFEST|OPTIONS)-\d+|marker\..*|\d+\.(sst|log)|.*\.dbtmp)$`)

func isOfDatabase(name string) bool { return name != barrierName && databaseFile.MatchString(name) }

// hasDatabase reports whether a folder with these files has a database, or a part of one.
func hasDatabase(names []string) bool {
	hasRows := func(name string) bool {
		return strings.HasPrefix(name, "marker.manifest.") || strings.HasSuffix(name, ".sst")
	}
	return slices.ContainsFunc(names, hasRows)
}

// bar creates the barrier, durably when it returns.
func (f tableFiles) bar() error {
	barrier, err := f.fs.Create(f.path(barrierName), category)
	if err != nil {
		return err
	}
	if err := barrier.Close(); err != nil {
		return err
	}
	return durable.SyncDir(f.fs, f.dir)
}

// migrationError says that the database has the only copy of a row. It avoids the words of a CorruptError,
// whose remedies would lose that copy.
func (m tableMaker) migrationError(lack *lackingRow) error {
	dir, why := m.dir(), ""
	if lack.unread != nil {
		why = fmt.Sprintf(" (%v)", lack.unread)
	} else if lack.damage != (row{}) {
		why = fmt.Sprintf(" (%s is damaged)", m.log.files.path(lack.damage.segment))
	}
	return fmt.Errorf("%s needs a migration: the log does not tell where the batch of instance %d is%s, "+
		"but the database of an earlier release does; nothing is lost, and that release still starts; "+
		"keep all files, run \"paxon-reindex %s\" as the user of the process, and then start the process",
		dir, lack.instance, why, dir)
}

// smallFilesBytes is the room for the small files of a start, and for what the file system rounds up.
const smallFilesBytes = 16 * pageBytes

// requireRoom returns a *noRoomError unless so many rows fit on the disk, in place of the present ones. The
// rows are larger than a database, so the log must still have its reserve after that has gone.
func (f tableFiles) requireRoom(rows uint64, r *reserve) error {
	present, err := f.bytesOf(func(name string) bool { return strings.HasSuffix(name, rowsSuffix) })
	database, unknown := f.bytesOf(isOfDatabase)
	if err := cmp.Or(err, unknown); err != nil {
		return err
	}
	growth := int64(rows)*cellBytes - present
	needed := max(growth, 0) + smallFilesBytes
	if r.shrunk = database > 0 && growth > database+smallFilesBytes; r.shrunk {
		needed = max(needed, growth-database+r.floor())
	}
	if free := r.free(); free < needed {
		return &noRoomError{dir: f.dir, needed: needed, free: free}
	}
	return nil
}

// noRoomError says that the table cannot be made on its disk.
type noRoomError struct {
	dir          string
	needed, free int64
}

func (e *noRoomError) Error() string {
	return fmt.Sprintf("%s has no room for a new index: that needs %d free bytes, and the disk has %d: "+
		"enlarge the disk, or free %d bytes outside the directory; nothing is lost, and a release that has "+
		"run here before still starts", e.dir, e.needed, e.free, e.needed-e.free)
}

func (e *noRoomError) Unwrap() error { return syscall.ENOSPC }
