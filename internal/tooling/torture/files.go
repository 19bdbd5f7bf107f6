package torture

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"paxon/internal/journal"
	"paxon/internal/owner"
	"paxon/process"
)

// Files are the files of a process.
type Files struct {
	Storage string // A directory.
	Config  string // A YAML file for "paxon node".
}

// nearBeginning is the part of a file that gets half of the damage, because the rest may be filled with
// zeros.
const nearBeginning = 4 << 10

// errNoFiles means that a process has no file to damage.
var errNoFiles = errors.New("no file that is not empty: expected the storage of a process")

// list returns the files of the storage that are not empty, and their size. The process may be running.
func (f Files) list() (paths []string, bytes int64, err error) {
	err = filepath.Walk(f.Storage, func(path string, info fs.FileInfo, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err == nil && info.Mode().IsRegular() && info.Size() > 0 {
			paths, bytes = append(paths, path), bytes+info.Size()
		}
		return err
	})
	return paths, bytes, err
}

// images is the folder of a machine's images.
func (f Files) images() string { return filepath.Join(f.Storage, "machine") }

// empty removes the images of a machine. Of a Durable machine it removes those, its own data, or both.
func (f Files) empty(random *rand.Rand) error {
	own := journal.Dir(f.Storage)
	_, err := os.Stat(own)
	switch choice := random.IntN(4); {
	case err != nil || choice == 0:
		return os.RemoveAll(f.images())
	case choice == 1:
		return os.RemoveAll(own)
	}
	return errors.Join(os.RemoveAll(f.images()), os.RemoveAll(own))
}

// damageImage damages a file in the folder of images, for good.
func (f Files) damageImage(random *rand.Rand) error {
	_, err := Files{Storage: f.images()}.damage(random)
	return err
}

// damage changes one file of the storage, as a broken disk or a careless user does.
func (f Files) damage(random *rand.Rand) (damagedFile, error) {
	paths, _, err := f.list()
	if err != nil {
		return damagedFile{}, err
	}
	// A start writes the files owner and token again, so damage to them would test nothing.
	paths = slices.DeleteFunc(paths, func(path string) bool {
		name := filepath.Base(path)
		return name == owner.FileName || name == "token"
	})
	if len(paths) == 0 {
		return damagedFile{}, fmt.Errorf("%s: %w", f.Storage, errNoFiles)
	}
	path := paths[random.IntN(len(paths))]
	whole, err := os.ReadFile(path)
	if err != nil {
		return damagedFile{}, err
	}
	d := damagedFile{path: path, whole: whole}
	place := random.IntN(len(whole))
	if random.IntN(2) == 0 {
		place = random.IntN(min(len(whole), nearBeginning))
	}
	changed := slices.Clone(whole)
	switch random.IntN(4) {
	case 0:
		d.change = "gone"
		return d, os.Remove(path)
	case 1:
		d.change, changed = fmt.Sprintf("cut to %d bytes", place), changed[:place]
	case 2:
		d.change = fmt.Sprintf("cleared from byte %d on", place)
		clear(changed[place:])
	case 3:
		d.change = fmt.Sprintf("with a bit changed in byte %d", place)
		changed[place] ^= 1 << random.IntN(8)
	}
	return d, os.WriteFile(path, changed, 0o644)
}

// A configuration has one of these lines.
var (
	clusterLine = regexp.MustCompile(`(?m)^cluster: .*$`)
	variantLine = regexp.MustCompile(`(?m)^variant: .*$`)
	joinLine    = regexp.MustCompile(`(?m)^(join: true|joining:)$`)
	peersLine   = regexp.MustCompile(`(?m)^peers:$`)
	peerLine    = regexp.MustCompile(`(?m)^  (\d+): .*\n`)
)

// edit changes the configuration so that the process does not belong to its cluster any more. It returns a
// description of the change, and a function that restores the file.
func (f Files) edit(random *rand.Rand, self process.ID) (change string, restore func() error, err error) {
	whole, err := os.ReadFile(f.Config)
	if err != nil {
		return "", nil, err
	}
	restore = func() error { return os.WriteFile(f.Config, whole, 0o644) }
	var others [][]int
	for _, at := range peerLine.FindAllSubmatchIndex(whole, -1) {
		if string(whole[at[2]:at[3]]) != fmt.Sprint(uint64(self)) {
			others = append(others, at)
		}
	}
	var changed []byte
	choices := 4
	if joinLine.Match(whole) {
		choices = 2 // The peers of such a process are only its first contacts.
	}
	switch choice := random.IntN(choices); {
	case choice == 0:
		change, changed = "another cluster", clusterLine.ReplaceAll(whole, []byte("cluster: another"))
	case choice == 1:
		other := "variant: paxos"
		if string(variantLine.Find(whole)) == other {
			other = "variant: spring"
		}
		change, changed = "another variant", variantLine.ReplaceAll(whole, []byte(other))
	case choice == 2 && len(others) > 0:
		at := others[random.IntN(len(others))]
		change = fmt.Sprintf("peers without %s", whole[at[2]:at[3]])
		changed = slices.Concat(whole[:at[0]], whole[at[1]:])
	default:
		change, changed = "one more peer", peersLine.ReplaceAll(whole, []byte("peers:\n  99: 127.0.0.1:1"))
	}
	return change, restore, os.WriteFile(f.Config, changed, 0o644)
}
