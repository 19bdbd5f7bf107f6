package walk

import (
	"context"
	"fmt"
	"sync"
	"time"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/process"
)

// jobPause is the time between two commands of a job, and the time-out of each.
const jobPause = time.Second

// jobs is what the jobs of one cluster have done. It is safe for concurrent use.
type jobs struct {
	mu      sync.Mutex
	holders map[uint64]process.ID
	last    uint64    // The highest term.
	twice   error     // Set once two jobs have got one number.
	applied time.Time // When the last command that was applied was sent.
}

// job returns the job of a process.
func (j *jobs) job(id process.ID, given *numbers) func(context.Context, *machine.Term) error {
	return func(ctx context.Context, t *machine.Term) error {
		j.begin(id, t.Number())
		given.see("term", t.Number())
		for ; ctx.Err() == nil; _ = wait.For(ctx, jobPause) {
			sent := time.Now()
			step, cancel := context.WithTimeout(ctx, jobPause)
			_, err := t.Do(step, []byte("job"))
			if cancel(); err == nil {
				j.mu.Lock()
				j.applied = sent
				j.mu.Unlock()
			}
		}
		return nil
	}
}

func (j *jobs) begin(id process.ID, term uint64) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if other := j.holders[term]; other != 0 {
		j.twice = fmt.Errorf("jobs at %v and %v have the fencing number %d", other, id, term)
	}
	j.holders[term], j.last = id, max(j.last, term)
}

func (j *jobs) holder() process.ID {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.holders[j.last]
}

// look returns when the last command was sent that was applied, and an error if a number was given twice.
func (j *jobs) look() (applied time.Time, err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.applied, j.twice
}
