package storage

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

// agreedVersion is the version of agreed.json. A build refuses a file of another one.
const agreedVersion = 1

// The names of facts in agreed.json.
const (
	agreedMembers = "members"
	agreedLimits  = "limits"
	agreedKeys    = "public keys"
	agreedDisks   = "shared disks"
	agreedOrder   = "order"
	// Unlike the others, this fact may change from start to start.
	agreedAddresses = "addresses"
)

// agreedRemedy says what to do about a damaged file.
const agreedRemedy = "remove the file: the next start writes down the members and limits that it comes " +
	"with, so first make sure that peers, join and limits are as at the first start of this process, " +
	"except for addresses"

// agreedFile is the content of agreed.json: facts that must be the same at all processes for as long as
// the cluster exists. A later build may add facts. Older builds keep those, and ignore them. A fact that
// they must not ignore takes another format.
type agreedFile struct {
	Format   int               `json:"format"`
	Agreed   map[string]string `json:"agreed"`
	Checksum string            `json:"checksum"` // Of this file without it.
}

// fact is something that all processes of the cluster agree on. It is empty if it may change.
type fact struct{ name, wanted string }

// agree compares the facts in the file with those of id. It adds the ones that the file does not have.
func (s *Storage) agree(id Identity) error {
	f, err := s.readAgreed()
	if err != nil {
		return err
	}
	charter, err := s.Charter()
	if err != nil {
		return err
	}
	if charter.Blank() {
		delete(f.Agreed, agreedMembers)
	}
	if f.Agreed[agreedMembers] == "" && id.Members != "" {
		if err := s.checkUnrecorded(id.Members, charter); err != nil {
			return err
		}
	}
	if id.Addresses != "" && id.Addresses != f.Agreed[agreedAddresses] {
		delete(f.Agreed, agreedAddresses)
	}
	if err := s.compare(f, id.facts()...); err != nil {
		return err
	}
	if id.Founds && f.Agreed[agreedFounding] == Outside {
		if err := s.writeCharter(Charter{Waits: true}, s.startsSoFar()); err != nil {
			return err
		}
		if err := s.SetFounding(""); err != nil {
			return err
		}
	}
	return s.openCharter(id.Founds)
}

// checkUnrecorded compares the members with what a directory knows of them without agreed.json.
func (s *Storage) checkUnrecorded(members string, charter Charter) error {
	if founders := charter.members(); founders != "" && founders != members {
		return &AgreedError{Dir: s.dir, What: agreedMembers, Found: founders, Wanted: members}
	}
	// A build that writes starts.json can change the members, so a peer need not be a founder.
	recent, err := exists(s.fs, s.dir, startsName)
	if err != nil || recent {
		return err
	}
	if left := s.missing(members); left != "" {
		return &AgreedError{Dir: s.dir, What: agreedMembers, Found: left + " and others", Wanted: members}
	}
	return nil
}

// facts are the fields of an Identity that agreed.json has.
func (id Identity) facts() []fact {
	return []fact{
		{agreedMembers, id.Members},
		{agreedLimits, id.Limits},
		{agreedKeys, id.Keys},
		{agreedAddresses, id.Addresses},
	}
}

// Share compares the set of shared disks that the process uses with the one that the directory knows. If
// the directory knows none, Share adds this one. The error is an *AgreedError, or that of a file.
func (s *Storage) Share(disks string) error {
	f, err := s.readAgreed()
	if err != nil {
		return err
	}
	return s.compare(f, fact{agreedDisks, disks})
}

// Shares reports whether Share has added a set to the directory.
func (s *Storage) Shares() (bool, error) {
	f, err := s.readAgreed()
	return f.Agreed[agreedDisks] != "", err
}

// preordered is the value of agreedOrder for Preorder.
const preordered = "preordered"

// Preorder writes down that the broadcast has a tob.Preorder, for readers of the stopped directory.
func (s *Storage) Preorder() error {
	f, err := s.readAgreed()
	if err != nil {
		return err
	}
	return s.compare(f, fact{agreedOrder, preordered})
}

// readAgreed reads agreed.json. Directories of older builds do not have it.
func (s *Storage) readAgreed() (agreedFile, error) {
	f := agreedFile{Format: agreedVersion}
	switch err := readSummed(s.fs, s.path(agreedName), &f, &f.Checksum); {
	case errors.Is(err, os.ErrNotExist):
	case err != nil:
		return f, withRemedy(err, agreedRemedy)
	case f.Format != agreedVersion:
		return f, &IdentityError{
			Dir: s.dir, Field: "format of " + agreedName,
			Found: fmt.Sprint(f.Format), Wanted: fmt.Sprint(agreedVersion),
		}
	}
	return f, nil
}

// compare compares facts with those of the file. It adds the ones that the file does not have.
func (s *Storage) compare(f agreedFile, facts ...fact) error {
	agreed := map[string]string{}
	maps.Copy(agreed, f.Agreed)
	for _, fact := range facts {
		switch found := agreed[fact.name]; {
		case fact.wanted == "":
		case found == "":
			agreed[fact.name] = fact.wanted
		case found != fact.wanted:
			return &AgreedError{Dir: s.dir, What: fact.name, Found: found, Wanted: fact.wanted}
		}
	}
	if maps.Equal(agreed, f.Agreed) {
		return nil
	}
	f.Agreed = agreed
	return writeSummed(s.fs, s.path(agreedName), &f, &f.Checksum)
}

// missing returns the peers that this process has talked to and that are not among the members. It is for
// directories of older builds, which have not written down the members. The result is empty if there are
// none.
func (s *Storage) missing(members string) string {
	var missing []string
	listed := strings.Split(members, ", ")
	for _, p := range slices.Sorted(maps.Keys(*s.peers.known.Load())) {
		if !slices.Contains(listed, p.String()) {
			missing = append(missing, p.String())
		}
	}
	return strings.Join(missing, ", ")
}
