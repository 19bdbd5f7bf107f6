package storage

import (
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"paxon/internal/durable"
	"paxon/process"
)

const (
	charterName   = "charter.json"
	charterFormat = 1
)

// Charter is how far a founder has come in founding its cluster. The zero value belongs to a process that
// waits for nobody, such as a newcomer, or a founder whose directory an earlier build has used.
type Charter struct {
	// Directories has the directory of each founder. It is empty until the founder has chosen them for good.
	Directories map[process.ID]string `json:"directories,omitempty"`
	// Waits says that the founder has never voted, and must not vote yet.
	Waits bool `json:"waits,omitempty"`
}

// Blank reports whether the founder has promised nothing yet, so that its list of members may still change.
func (c Charter) Blank() bool { return c.Waits && len(c.Directories) == 0 }

// members returns the founders as Identity.Members has them.
func (c Charter) members() string {
	var names []string
	for _, p := range slices.Sorted(maps.Keys(c.Directories)) {
		names = append(names, p.String())
	}
	return strings.Join(names, ", ")
}

// charterFile is the content of charter.json.
type charterFile struct {
	Format int `json:"format"`
	Charter
	// Start is the last incarnation that has waited. An earlier build ignores the file and votes, which shows
	// in a later incarnation of the directory.
	Start    process.Incarnation `json:"start"`
	Checksum string              `json:"checksum"` // Of this file without it.
}

// charterRemedy says what to do about a damaged file.
const charterRemedy = "if this process has ever been ready, remove only this file; otherwise replace " +
	"the process"

// Charter reads the charter of the directory.
func (s *Storage) Charter() (Charter, error) {
	var f charterFile
	switch err := readSummed(s.fs, s.path(charterName), &f, &f.Checksum); {
	case errors.Is(err, os.ErrNotExist):
		return Charter{}, nil
	case err != nil:
		return Charter{}, withRemedy(err, charterRemedy)
	case f.Format != charterFormat:
		return Charter{}, &IdentityError{
			Dir: s.dir, Field: "format of " + charterName,
			Found: fmt.Sprint(f.Format), Wanted: fmt.Sprint(charterFormat),
		}
	}
	if f.Waits && f.Start < s.startsSoFar() {
		return Charter{}, nil
	}
	return f.Charter, nil
}

// SetCharter replaces the charter, durably when it returns.
func (s *Storage) SetCharter(c Charter) error { return s.writeCharter(c, s.incarnation) }

func (s *Storage) writeCharter(c Charter, start process.Incarnation) error {
	f := charterFile{Format: charterFormat, Charter: c, Start: start}
	return writeSummed(s.fs, s.path(charterName), &f, &f.Checksum)
}

// startsSoFar returns how many starts the directory has had.
func (s *Storage) startsSoFar() process.Incarnation {
	s.identity.mu.Lock()
	defer s.identity.mu.Unlock()
	return s.identity.file.Incarnation
}

// renewIfBlank makes the next start the first, if all starts so far have waited without a charter. The
// directory gets a new name, because it may be an early copy of one that has voted since. So for the peers it
// is an emptied directory, which gets no vote if a charter has the old name.
func (s *Storage) renewIfBlank() error {
	c, err := s.Charter()
	if err != nil || !c.Blank() {
		return err
	}
	if err := s.disclaim(logName, historyName); err != nil {
		return err
	}
	return s.identity.change(func(f *identityFile) {
		f.Incarnation = 0
		f.Directory = rand.Text()
	})
}

// openCharter brings the charter up to date before a start counts. A founder's first start begins to wait.
func (s *Storage) openCharter(founds bool) error {
	c, err := s.Charter()
	if err != nil {
		return err
	}
	before := s.startsSoFar()
	switch {
	case c.Blank() && !founds: // The process joins now.
		if err := s.fs.Remove(s.path(charterName)); err != nil {
			return err
		}
		return durable.SyncDir(s.fs, s.dir)
	case c.Waits:
		return s.writeCharter(c, before+1)
	case founds && before == 0:
		return s.writeCharter(Charter{Waits: true}, before+1)
	}
	return nil
}
