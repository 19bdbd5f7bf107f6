package handover

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"iter"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus"

	"paxon/internal/durable"
	"paxon/internal/wait"
	"paxon/kv"
	"paxon/kv/internal/clock"
	"paxon/node/storage"
)

const fileName = "lifetimes"

// Keep hands the lifetimes over from one start of a process to the next. It teaches x those in the process's
// directory, and then saves them as often as a peer is asked. The function stop saves them a last time. Call
// it while the process still has the lock of the directory.
func Keep(dir string, x *kv.Expiry, log logrus.FieldLogger) (stop func()) {
	path := filepath.Join(dir, fileName)
	if err := load(path, x.Learn); err != nil && !errors.Is(err, os.ErrNotExist) {
		log.WithError(err).Warn("cannot read the saved lifetimes: keys expire late unless a peer knows them")
	}
	ctx, cancel := context.WithCancel(context.Background())
	var saving sync.WaitGroup
	saving.Go(func() {
		k := keeper{path: path, expiry: x}
		for pause, last := period, false; !last; {
			last = wait.For(ctx, pause) != nil
			took, err := k.save()
			if err != nil {
				log.WithError(err).Warn("cannot save the lifetimes: keys expire late if all processes stop")
			}
			pause = max(period, pauseFactor*took)
		}
	})
	return func() {
		cancel()
		saving.Wait()
	}
}

// keeper saves the lifetimes of one start.
type keeper struct {
	path   string
	expiry *kv.Expiry

	continues bool         // The journal is whole, and continues a file of this start.
	entries   int          // Those in the file and the journal. Each record counts as one more.
	at        clock.Moment // The end of the last answer that was written.
}

// save adds the news to the journal. It replaces the file instead if half of the saved entries are outdated.
func (k *keeper) save() (took time.Duration, err error) {
	began, known := clock.Now(), 0
	for range k.expiry.Lifetimes() {
		known++
	}
	if k.continues && k.entries < 2*known {
		if appendRecord(k.path+journalSuffix, k.news, k.passed) == nil { // Otherwise a new file may succeed.
			k.entries++
			return k.at.Since(began), nil
		}
	}
	k.news(func(kv.Lifetime) bool { return true })
	took, err = save(k.path, k.expiry.Lifetimes())
	k.continues, k.entries, k.at = err == nil, known, clock.Now()
	return took, err
}

// news yields those of the expiry, and counts them.
func (k *keeper) news(yield func(kv.Lifetime) bool) {
	for l := range k.expiry.News() {
		if k.entries++; !yield(l) {
			return
		}
	}
}

// passed returns the time since the end of the last answer, and notes that another one ends now.
func (k *keeper) passed() time.Duration {
	before := k.at
	k.at = clock.Now()
	return k.at.Since(before)
}

// load calls learn with each entry of a file and its journal, unless the file is damaged. A wrong time could
// end a key early. The times are those at the end of the last record.
func load(path string, learn func(kv.Lifetime)) error {
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if !isSealed(b) {
		return fmt.Errorf("%s is damaged: the process will replace it", path)
	}
	end := len(b) - crc32.Size
	journal, _ := os.ReadFile(path + journalSuffix) // Without it, keys only expire later.
	all := append([]record{{answer: b[:end]}}, records(journal, journalHead(b[end:]))...)
	var later time.Duration
	for _, r := range all {
		later += r.passed
	}
	for _, r := range all {
		later -= r.passed
		if err := readEntries(bytes.NewReader(r.answer), func(l kv.Lifetime) {
			l.Left = max(l.Left-later, 0)
			learn(l)
		}); err != nil {
			return err
		}
	}
	return nil
}

// save replaces the file and begins its journal, or removes both if there is no lifetime. The time that it
// took leaves out the fsyncs, which cost no work.
func save(path string, all iter.Seq[kv.Lifetime]) (took time.Duration, err error) {
	if isEmpty(all) {
		return 0, errors.Join(remove(path), remove(path+journalSuffix))
	}
	// A directory that was emptied under the process must stay empty, or no newcomer could start in it.
	if there, err := storage.Prepared(filepath.Dir(path), storage.Options{}); !there {
		return 0, err
	}
	sum := crc32.NewIEEE()
	err = durable.ReplaceBy(vfs.Default, path, func(w io.Writer) error {
		began := time.Now()
		if err := writeAnswer(io.MultiWriter(w, sum), all); err != nil {
			return err
		}
		took = time.Since(began)
		_, err := w.Write(sum.Sum(nil))
		return err
	})
	if err != nil {
		return took, err
	}
	return took, durable.Replace(vfs.Default, path+journalSuffix, journalHead(sum.Sum(nil)))
}

func remove(path string) error {
	if err := os.Remove(path); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

func isEmpty(all iter.Seq[kv.Lifetime]) bool {
	for range all {
		return false
	}
	return true
}
