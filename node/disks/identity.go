package disks

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// The versions of everything that this package stores.
const (
	formatVersion = 1
	fencedVersion = 2 // From the first fence on.
	editedVersion = 3 // From the first configuration on.
)

const identityName = "disk.json"

// identity says whose disk a directory is. Format writes it once.
type identity struct {
	Format  int    `json:"format"`
	Cluster string `json:"cluster"`
	Set     string `json:"set"`  // Drawn at random for all disks that were formatted together.
	Disk    int    `json:"disk"` // From 1.
	Of      int    `json:"of"`
	// Name is drawn at random for a disk that is added later. Its Disk is 0.
	Name string `json:"name,omitempty"`
}

// founding returns the identity that Format gives to a disk, which is numbered from 0.
func founding(cluster, set string, disk, of int) identity {
	return identity{Format: formatVersion, Cluster: cluster, Set: set, Disk: disk + 1, Of: of}
}

// added returns the identity of a disk that is added to the set of this one.
func (id identity) added(name string) identity {
	id.Format, id.Disk, id.Name = editedVersion, 0, name
	return id
}

// identityFile is the content of disk.json.
type identityFile struct {
	identity
	// Checksum is that of the file without it. Builds before it write none, and ignore it.
	Checksum string `json:"checksum,omitempty"`
}

// text returns the identity as builds without a checksum write it.
func (id identity) text() []byte {
	text, err := json.Marshal(id)
	if err != nil {
		panic(fmt.Sprintf("disks: an identity is always JSON: %v", err))
	}
	return text
}

// Format makes directories the shared disks of a cluster. This is done once for all processes, which must
// name the same disks in the same order. Format makes directories that are missing, for their owner alone.
// The error is a *FormattedError if one of them is a shared disk already, a *CountError, a *DuplicateError,
// or one of the file system.
func Format(cluster string, paths []string) error {
	if len(paths) == 0 {
		return &CountError{0}
	}
	sights := make([]sight, len(paths))
	for i, path := range paths {
		if err := durable.MakeDir(vfs.Default, path); err != nil {
			return err
		}
		sights[i] = look(path, 0)
		switch err := sights[i].err; {
		case err == nil:
			return &FormattedError{path, sights[i].id.Cluster}
		case !isUnformatted(err):
			return err
		}
	}
	if err := checkDistinct(paths, sights); err != nil {
		return err
	}
	set := rand.Text()
	for i, path := range paths {
		id := founding(cluster, set, i, len(paths))
		if err := writeIdentity(path, id); err != nil {
			return err
		}
	}
	return nil
}

func isUnformatted(err error) bool {
	_, unformatted := errors.AsType[*UnformattedError](err)
	return unformatted
}

func writeIdentity(path string, id identity) error {
	root, err := os.OpenRoot(path)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // All that was written is durable before.
	return durable.ReplaceIn(root, identityName, append(id.checksummed(), '\n'))
}

// checksummed returns the text of the identity with its checksum.
func (id identity) checksummed() []byte {
	open := bytes.TrimSuffix(id.text(), []byte("}"))
	sum := durable.Checksum(fmt.Appendf(nil, `%s,"checksum":""}`, open))
	return fmt.Appendf(nil, `%s,"checksum":%q}`, open, sum)
}

// readIdentity reads the identity of the disk at path from its files. The error is an *UnformattedError if
// there is none.
func readIdentity(files fs.FS, path string) (identity, error) {
	id, err := readIdentityFile(files, path, identityName)
	if !isUnformatted(err) {
		return id, err
	}
	for range maxLooks {
		pending, found := pendingIdentity(files, path)
		id, err = readIdentityFile(files, path, identityName) // The second rename may have come meanwhile.
		if !isUnformatted(err) {
			return id, err
		}
		if found {
			return pending, nil
		}
	}
	return identity{}, err
}

// pendingIdentity returns the identity with the highest format that raiseFormat has prepared in the directory
// of a process. Between two renames of NFS, the disk has no other.
func pendingIdentity(files fs.FS, path string) (newest identity, found bool) {
	entries, _ := os.ReadDir(path) // Without a listing, the disk counts as missing.
	for _, entry := range entries {
		if _, ok := ownerOf(entry.Name()); !ok {
			continue
		}
		id, err := readIdentityFile(files, path, entry.Name()+"/"+identityName)
		if err == nil && id.Format > newest.Format {
			newest = id
			found = true
		}
	}
	return newest, found
}

// readIdentityFile is readIdentity for a single file.
func readIdentityFile(files fs.FS, path, name string) (identity, error) {
	text, err := fs.ReadFile(files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return identity{}, &UnformattedError{path}
	}
	if err != nil {
		return identity{}, err
	}
	var f identityFile
	what := ""
	if err := json.Unmarshal(text, &f); err != nil {
		what = err.Error()
	} else if f.Checksum != "" {
		if sum := durable.ChecksumOf(text, f.Checksum); sum != f.Checksum {
			what = fmt.Sprintf("its checksum is %s, its content gives %s", f.Checksum, sum)
		}
	} else if written := f.text(); !bytes.Equal(bytes.TrimSpace(text), written) {
		what = fmt.Sprintf("it has no checksum, and %s would have been written as %s", text, written)
	}
	if what != "" {
		return identity{}, &CorruptError{
			File: filepath.Join(path, name), What: what,
			Remedy: "copy the file from another disk of the cluster, put the number of this disk into it, " +
				"and remove the field checksum",
		}
	}
	return f.identity, nil
}

// check compares the identity of the disk at path with the wanted one, whose set may still be unknown.
func (id identity) check(path string, wanted identity) error {
	if wanted.Set == "" {
		wanted.Set = id.Set
	}
	if id.known() {
		wanted.Format = id.Format
	}
	for _, field := range []struct{ name, found, wanted string }{
		{"format", strconv.Itoa(id.Format), strconv.Itoa(wanted.Format)},
		{"cluster", strconv.Quote(id.Cluster), strconv.Quote(wanted.Cluster)},
		{"number", numberOf(id), numberOf(wanted)},
		{"set", id.Set, wanted.Set},
	} {
		if field.found != field.wanted {
			return &IdentityError{path, field.name, field.found, field.wanted}
		}
	}
	return nil
}

// known reports whether this build knows the format of the disk.
func (id identity) known() bool { return formatVersion <= id.Format && id.Format <= editedVersion }

// differsInOneByte reports whether two identities differ in a single byte. Then one of them is damaged, or
// the disks are in a wrong order. The random names of two sets differ in more.
func (id identity) differsInOneByte(other identity) bool {
	if id.known() {
		other.Format = id.Format
	}
	a, b := id.text(), other.text()
	if len(a) != len(b) {
		return false
	}
	apart := 0
	for i := range a {
		if a[i] != b[i] {
			apart++
		}
	}
	return apart == 1
}

func numberOf(id identity) string {
	if id.Name != "" {
		return "that of the added disk " + id.Name
	}
	return fmt.Sprintf("%d of %d", id.Disk, id.Of)
}

// checkDistinct returns a *DuplicateError if two of the directories are the same one.
func checkDistinct(paths []string, sights []sight) error {
	for i, path := range paths {
		for j, other := range paths[:i] {
			if filepath.Clean(other) == filepath.Clean(path) || os.SameFile(sights[i].dir, sights[j].dir) {
				return &DuplicateError{other, path}
			}
		}
	}
	return nil
}
