package bench

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"time"

	"paxon/internal/wait"
)

// tenths is into how many parts a measurement of so many messages is divided.
const tenths = 10

// Long is what a measurement of Config.Messages shows.
type Long struct {
	Tenths []Tenth `json:"tenths"`
	// DiskBytes is the size of the directories of all processes at the end.
	DiskBytes int64 `json:"diskBytes"`
	// Recovery is how long the slowest process took to open again on its directory, after all were killed.
	// Led is how long it took until all followed one leader. Both are 0 for other systems than Paxon, and for
	// variants that store nothing.
	Recovery float64 `json:"recoverySeconds,omitempty"`
	Led      float64 `json:"recoveredLeaderSeconds,omitempty"`
}

// Tenth is a part of the messages.
type Tenth struct {
	Messages  int64   `json:"messages"`
	PerSecond float64 `json:"messagesPerSecond"`
	CPU       float64 `json:"cpuSecondsPerMillion"`
	Memory    uint64  `json:"memoryBytes"` // Resident at its end.
}

// mark is a moment of the measurement.
type mark struct {
	counted int64
	at      time.Duration
	used    usage
}

// passMessages waits until so many messages were measured, with a mark at each tenth.
func (c *cluster) passMessages(ctx context.Context, messages int64) ([]mark, error) {
	// A system that delivers fewer than a thousand messages a second is not one for many of them.
	const slowest = 1000
	longest := time.Duration(messages/slowest)*time.Second + stallTime
	ctx, cancel := within(ctx, fmt.Sprintf("message %d", messages), longest)
	defer cancel()
	var marks []mark
	begun := time.Now()
	for len(marks) <= tenths {
		replies, err := c.every(ctx, "a count", 0, request{Do: doCount})
		if err != nil {
			return nil, err
		}
		now := mark{at: time.Since(begun)}
		for _, r := range replies {
			now.counted += r.Counted
			now.used = now.used.plus(r.Used)
		}
		if now.counted >= messages*int64(len(marks))/tenths {
			marks = append(marks, now)
			continue
		}
		if err := wait.For(ctx, lookAgain); err != nil {
			return nil, cause(ctx, err)
		}
	}
	return marks, nil
}

// tenthsOf are what lies between marks.
func tenthsOf(marks []mark) []Tenth {
	var all []Tenth
	for i := 1; i < len(marks); i++ {
		before, now := marks[i-1], marks[i]
		n := now.counted - before.counted
		if n == 0 {
			continue // The marks came together, because the messages did.
		}
		all = append(all, Tenth{
			Messages: n, PerSecond: float64(n) / (now.at - before.at).Seconds(),
			CPU: (now.used.CPU - before.used.CPU).Seconds() / float64(n) * 1e6, Memory: now.used.Resident,
		})
	}
	return all
}

// reopen kills all processes, and opens them again on what they have.
func (c *cluster) reopen(ctx context.Context, dir string, l *Long) (err error) {
	if l.DiskBytes, err = diskBytes(dir); err != nil || c.setting.System != "" || c.setting.Volatile {
		return err
	}
	for _, r := range c.children {
		r.crash()
	}
	begun := time.Now()
	again := &cluster{run: c.run, setting: c.setting}
	defer func() { err = errors.Join(err, again.close(ctx)) }()
	if err := again.start(dir); err != nil {
		return err
	}
	replies, err := again.open(ctx, dir, true)
	if err != nil {
		return fmt.Errorf("open all processes again: %w", err)
	}
	for _, r := range replies {
		for _, opened := range r.Opened {
			l.Recovery = max(l.Recovery, opened.Seconds())
		}
	}
	ctx, cancel := within(ctx, "a leader after all processes were killed", stallTime)
	defer cancel()
	if err := Until(ctx, "a leader", func() (bool, error) {
		leader, err := again.agreed(ctx)
		return leader != 0, err
	}); err != nil {
		return cause(ctx, err)
	}
	l.Led = time.Since(begun).Seconds()
	return nil
}

// diskBytes is what the files below a directory take.
func diskBytes(dir string) (bytes int64, err error) {
	err = filepath.WalkDir(dir, func(_ string, d fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = d.Info()
		}
		if err == nil {
			bytes += onDisk(info)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil // The processes still run, and remove files.
		}
		return err
	})
	return bytes, err
}
