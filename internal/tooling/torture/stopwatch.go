package torture

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"
)

const (
	// lossWindow is the time before a crash whose deliveries a backup may lack.
	lossWindow = time.Second
	// longestLap is the most that one lap adds to a stopwatch. So a part of a second that a process leaves
	// for its write has several laps, however slow the machine is.
	longestLap = 50 * time.Millisecond
)

// stopwatch measures the time in which a process and its disk have kept up. It notes how many messages the
// process had delivered at each lap. Without stalls it shows the real time.
type stopwatch struct {
	laps []lap
}

type lap struct {
	ended     time.Time
	passed    time.Duration // On the stopwatch.
	delivered int
}

// add ends a lap. A lap adds no time unless the process has kept up.
func (w *stopwatch) add(now time.Time, keptUp bool, delivered int) {
	next := lap{now, w.passed(), delivered}
	if keptUp && len(w.laps) > 0 {
		took := now.Sub(w.laps[len(w.laps)-1].ended)
		next.passed += min(took, longestLap)
	}
	w.laps = append(w.laps, next)
}

func (w *stopwatch) passed() time.Duration {
	if len(w.laps) == 0 {
		return 0
	}
	return w.laps[len(w.laps)-1].passed
}

// aged returns how many messages were delivered over a second ago, and the real time of that second.
func (w *stopwatch) aged() (delivered int, second time.Duration) {
	second = lossWindow
	for _, l := range w.laps {
		if w.passed()-l.passed > lossWindow {
			delivered, second = l.delivered, w.laps[len(w.laps)-1].ended.Sub(l.ended)
		}
	}
	return delivered, second
}

// keepsUp waits for an fsync beside the storage of a process, and for an answer of its event loop. Then it
// reports whether the process is free of a long write.
func keepsUp(ctx context.Context, s *session, files Files) (bool, error) {
	if err := probe(files.Storage + ".probe"); err != nil {
		return false, err
	}
	_, silent := s.client.Status(ctx)
	if silent != nil {
		return false, nil //nolint:nilerr // A process that does not answer has not kept up.
	}
	return diskBusy(ctx, s) < longestLap, nil
}

// probe writes and fsyncs a file.
func probe(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString("\n")
	return errors.Join(err, f.Sync(), f.Close())
}

// diskBusy is how long the present write of a process has taken. It is longestLap if the process does not
// tell that.
func diskBusy(ctx context.Context, s *session) time.Duration {
	answer, err := s.client.Do(ctx, http.MethodGet, "/metrics", nil, nil)
	if err != nil {
		return longestLap
	}
	defer answer.Body.Close() //nolint:errcheck // It is only read.
	busy := longestLap
	for lines := bufio.NewScanner(answer.Body); lines.Scan(); {
		var labels string
		var seconds float64
		if _, err := fmt.Sscanf(lines.Text(), "paxon_disk_busy_seconds%s %g", &labels, &seconds); err == nil {
			busy = time.Duration(seconds * float64(time.Second))
		}
	}
	return busy
}
