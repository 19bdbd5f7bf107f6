package storage

import (
	"cmp"
	"fmt"
	"strconv"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/process"
)

// The formats of a directory. This build opens all of them. Each includes those before it: with 3 the log may
// have amendments, with 4 the history may need the second rule for a full table of clients, and with 5 only
// the origin in identity.json gives the positions of its messages.
const (
	// formatVersion is the first format, and that of the header of each segment.
	formatVersion = 2
	// markedVersion is the format of a new directory. Storage.Stamp gives it to an older one.
	markedVersion = 4
	// originVersion is the format of a directory that cannot do without Storage.Origin.
	originVersion = 5
)

// Identity says whose directory it is.
type Identity struct {
	// Cluster names the set of processes that this one belongs to.
	Cluster string
	// Process is the id of this process, at least 1.
	Process process.ID
	// Variant names the composition that writes the records.
	Variant string
	// Records names the format of the records.
	Records string
	// Members has the processes of the cluster, in ascending order and separated by ", ". Limits is a text
	// with the limits that they have in common. Either may be empty: then it may change.
	Members, Limits string
	// Addresses is a text that says where the processes are. It is not compared: Recall returns the last one.
	Addresses string
	// Keys names the public keys of the processes. It is empty if they sign nothing.
	Keys string
	// Founds says that the process is a founder, whose first start waits for the others: see Charter.
	Founds bool
	// Forgets says that the process keeps its votes in memory, so that only its first start has a vote. If it
	// has only waited for a charter so far, Open makes this start the first, except with Options.Imaged.
	// Options.Volatile implies Forgets.
	Forgets bool
}

// identityFile is the content of identity.json.
type identityFile struct {
	Format      int                 `json:"format"`
	Cluster     string              `json:"cluster"`
	Process     process.ID          `json:"process"`
	Variant     string              `json:"variant"`
	CrashStop   bool                `json:"crash_stop"`
	Incarnation process.Incarnation `json:"incarnation"` // 0 until the first log is durable.
	Segment     uint32              `json:"segment"`     // The newest that was durable at the last Open.
	// Directory is a random name, which the directory gets when it is made. An older one gets it at the next
	// start.
	Directory string `json:"directory,omitempty"`
	// Records is the format of the records in the log. Directories of older builds lack it.
	Records string `json:"records,omitempty"`
	// Origin is that of Storage.Origin.
	Origin   string `json:"origin,omitempty"`
	Checksum string `json:"checksum"` // Of this file without it.
}

// check returns an error unless the directory dir belongs to id.
func (f identityFile) check(dir string, id Identity) error {
	if err := f.checkFormat(dir); err != nil {
		return err
	}
	for _, field := range []struct{ name, found, wanted string }{
		{"cluster", strconv.Quote(f.Cluster), strconv.Quote(id.Cluster)},
		{"process", f.Process.String(), id.Process.String()},
		{"variant", strconv.Quote(f.Variant), strconv.Quote(id.Variant)},
	} {
		if field.found != field.wanted {
			return &IdentityError{
				Dir: dir, Field: field.name, Found: field.found, Wanted: field.wanted,
			}
		}
	}
	if f.Records != "" && f.Records != id.Records {
		return &RecordsError{Dir: dir, Found: f.Records, Wanted: id.Records}
	}
	return nil
}

// checkFormat returns an error unless this build can read the directory dir.
func (f identityFile) checkFormat(dir string) error {
	if formatVersion <= f.Format && f.Format <= originVersion {
		return nil
	}
	known := fmt.Sprintf("%d to %d", formatVersion, originVersion)
	return &IdentityError{Dir: dir, Field: "format", Found: strconv.Itoa(f.Format), Wanted: known}
}

// readIdentity reads the identity file at path.
func readIdentity(fs vfs.FS, path string) (identityFile, error) {
	var f identityFile
	err := readSummed(fs, path, &f, &f.Checksum)
	return f, err
}

// writeIdentity replaces the identity file at path, durably when it returns.
func writeIdentity(fs vfs.FS, path string, f identityFile) error {
	return writeSummed(fs, path, &f, &f.Checksum)
}

// identity is the file identity.json.
type identity struct {
	fs   vfs.FS
	path string
	file identityFile // Its content.
	mu   sync.Mutex   // After Open, both Stamp and the writer of the log change the file.
}

// change changes the content, durably when it returns.
func (i *identity) change(by func(*identityFile)) error {
	i.mu.Lock()
	defer i.mu.Unlock()
	f := i.file
	by(&f)
	if f == i.file {
		return nil
	}
	if err := writeIdentity(i.fs, i.path, f); err != nil {
		return err
	}
	i.file = f
	return nil
}

// Stamp gives the directory the format markedVersion, and writes down the format of the records if the
// directory does not tell it. Call it after all records were read, and before any is put. Called earlier, it
// could lock out the build that wrote the records, for the sake of one that cannot read them.
func (s *Storage) Stamp() error {
	return s.identity.change(func(f *identityFile) {
		f.Format = max(f.Format, markedVersion)
		f.Records = cmp.Or(f.Records, s.recordsForm)
	})
}

// Origin names the backup that the cluster continues. It is empty until SetOrigin is called, and again after
// a start of a build that does not know it.
func (s *Storage) Origin() string {
	s.identity.mu.Lock()
	defer s.identity.mu.Unlock()
	return s.identity.file.Origin
}

// SetOrigin replaces the Origin, durably when it returns. With needed, it keeps out such builds for good.
func (s *Storage) SetOrigin(origin string, needed bool) error {
	return s.identity.change(func(f *identityFile) {
		f.Origin = origin
		if needed {
			f.Format = originVersion
		}
	})
}
