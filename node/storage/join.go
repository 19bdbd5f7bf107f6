package storage

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"strconv"

	"paxon/process"
)

// joinVersion is the version of join.json.
const joinVersion = 1

const joinName = "join.json"

// Join is the content of join.json: what a process has learned when it asked a cluster for its number.
type Join struct {
	Format int `json:"format"`
	// Claim is a random text. It is durable before the first request, so a repeated one gets the same number.
	Claim string `json:"claim"`

	// The other fields are empty until the cluster has answered. The limits are those that it began with.
	Cluster    string                `json:"cluster,omitempty"`
	Process    process.ID            `json:"process,omitempty"`
	Variant    string                `json:"variant,omitempty"`
	Window     uint64                `json:"window,omitempty"`
	ClientIdle uint64                `json:"clientIdle,omitempty"`
	Clients    int                   `json:"clients,omitempty"`
	Peers      map[process.ID]string `json:"peers,omitempty"`

	Checksum string `json:"checksum"` // Of this file without it.
}

// ErrNotJoined says that a process has used a directory, and has not got its number by a request.
var ErrNotJoined = errors.New("the directory belongs to a process that has not joined by a request")

// ReadJoin returns the Join of a directory that a process has started on. For any other directory, the Join
// is zero. It writes and locks nothing. The error is ErrNotJoined, or one of those of Open.
func ReadJoin(dir string, opts Options) (Join, error) {
	s := &Storage{fs: opts.withDefaults().FS, dir: dir}
	started, err := exists(s.fs, dir, identityName)
	if !started && (err == nil || errors.Is(err, fs.ErrNotExist)) {
		return Join{}, nil
	}
	if err != nil {
		return Join{}, explainAccess(dir, err)
	}
	j, err := s.readJoin("keep the directory, which may have votes, and replace the process")
	if errors.Is(err, fs.ErrNotExist) || err == nil && j.Process == 0 {
		return Join{}, ErrNotJoined
	}
	return j, explainAccess(dir, err)
}

// MakeJoin locks a directory, and stores what ask returns for its claim. If a process has started on the
// directory, it returns the Join of that one instead. The error is that of ask or of ReadJoin.
func MakeJoin(dir string, opts Options, ask func(claim string) (Join, error)) (j Join, err error) {
	s := &Storage{fs: opts.withDefaults().FS, dir: dir}
	if err := s.lockDir(); err != nil {
		return Join{}, explainAccess(dir, err)
	}
	defer func() { err = closeAfter(err, s.lock) }()
	if j, err = ReadJoin(dir, opts); err != nil || j.Process != 0 {
		return j, err
	}
	j, err = s.readJoin("empty the directory, on which no process has started, and join again")
	if errors.Is(err, fs.ErrNotExist) {
		j = Join{Format: joinVersion, Claim: rand.Text()}
		err = writeSummed(s.fs, s.path(joinName), &j, &j.Checksum)
	}
	if err != nil {
		return Join{}, explainAccess(dir, err)
	}
	claim := j.Claim
	if j, err = ask(claim); err != nil {
		return Join{}, err
	}
	j.Format, j.Claim = joinVersion, claim
	err = writeSummed(s.fs, s.path(joinName), &j, &j.Checksum)
	return j, explainAccess(dir, err)
}

// readJoin reads the file. The remedy is for a damaged one.
func (s *Storage) readJoin(remedy string) (j Join, err error) {
	if err := readSummed(s.fs, s.path(joinName), &j, &j.Checksum); err != nil {
		return Join{}, withRemedy(err, remedy)
	}
	if j.Format != joinVersion {
		return Join{}, &IdentityError{
			Dir: s.dir, Field: "format of " + joinName,
			Found: strconv.Itoa(j.Format), Wanted: strconv.Itoa(joinVersion),
		}
	}
	return j, nil
}
