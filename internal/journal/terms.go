package journal

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/history/journals"
	files "paxon/internal/durable"
	"paxon/machine"
)

// OldestVersion is the version of a process for which none is installed.
const OldestVersion = 1

func versionFile(storage string) string { return storage + ".version" }

// Install sets the Config.Version with which the process of a storage starts from now on, as a new build
// would. An entry has the version of its command, so each version changes the results.
func Install(storage string, version uint32) error {
	return files.Replace(vfs.Default, versionFile(storage), fmt.Append(nil, version))
}

func installed(storage string) (uint32, error) {
	text, err := os.ReadFile(versionFile(storage))
	if errors.Is(err, fs.ErrNotExist) {
		return OldestVersion, nil
	} else if err != nil {
		return 0, err
	}
	version, err := strconv.ParseUint(string(text), 10, 32)
	return uint32(version), err
}

// job is the job of a term. It sends the commands that requests bring.
type job struct {
	journals.Job
	term *machine.Term
}

// lead ends with the replica.
func (s *Server) lead() { _ = s.replica.Lead(context.Background(), s.work) }

// work is the function of Lead.
func (s *Server) work(ctx context.Context, t *machine.Term) error {
	_, err := s.replica.View(func(j journal) {
		saw := len(j.content().entries)
		s.job.Store(&job{journals.Job{Term: t.Number(), Began: time.Now().UnixNano(), Saw: saw}, t})
	})
	<-ctx.Done()
	s.job.Store(nil)
	return err
}

// asLeader sends a command as a program on a Raft library would.
func (s *Server) asLeader(ctx context.Context, command []byte, reply *Reply) error {
	reply.Job = journals.Job{}
	t, err := s.replica.AsLeader(ctx)
	if err != nil {
		return err
	}
	_, err = s.replica.View(func(j journal) {
		reply.Job = journals.Job{Term: t.Number(), Saw: len(j.content().entries), Leader: true}
	})
	if err != nil {
		return err
	}
	return s.do(ctx, t.Do, command, reply)
}

// skew is the error of a clock, until a time.
type skew struct {
	by    time.Duration
	until time.Time
}

// now is Config.Clock.
func (s *Server) now() time.Time {
	now := time.Now()
	if wrong := s.skew.Load(); wrong != nil && now.Before(wrong.until) {
		return now.Add(wrong.by)
	}
	return now
}

// step makes the clock wrong for a time. It refuses while the replica knows no second clock, because Paxon
// promises nothing for a wrong clock then.
func (s *Server) step(ctx context.Context, command []byte) error {
	var by, lasts time.Duration
	if _, err := fmt.Sscanf(string(command), "%d %d", &by, &lasts); err != nil {
		return fmt.Errorf("step %.40q: expected two numbers of nanoseconds", command)
	}
	if status, err := s.replica.Status(ctx); err != nil || status.Clocks < 2 {
		return errors.Join(errors.New("the replica knows no second clock"), err)
	}
	s.skew.Store(&skew{by, time.Now().Add(lasts)})
	return nil
}
