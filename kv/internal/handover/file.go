package handover

import (
	"bytes"
	"context"
	"encoding/binary"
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
		for pause, last := period, false; !last; {
			last = wait.For(ctx, pause) != nil
			took, err := save(path, x.Lifetimes())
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

// load calls learn with each entry of a file, unless the file is damaged. A wrong time could end a key early.
func load(path string, learn func(kv.Lifetime)) error {
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	end := len(b) - crc32.Size
	if end < 0 || crc32.ChecksumIEEE(b[:end]) != binary.BigEndian.Uint32(b[end:]) {
		return fmt.Errorf("%s is damaged: the process will replace it", path)
	}
	return readAnswer(bytes.NewReader(b[:end]), learn)
}

// save replaces the file, or removes it if there is no lifetime. The time that it took leaves out the fsync,
// which costs no work.
func save(path string, all iter.Seq[kv.Lifetime]) (took time.Duration, err error) {
	if isEmpty(all) {
		if err := os.Remove(path); !errors.Is(err, os.ErrNotExist) {
			return 0, err
		}
		return 0, nil
	}
	// A directory that was emptied under the process must stay empty, or no newcomer could start in it.
	if there, err := storage.Prepared(filepath.Dir(path), storage.Options{}); !there {
		return 0, err
	}
	err = durable.ReplaceBy(vfs.Default, path, func(w io.Writer) error {
		began := time.Now()
		sum := crc32.NewIEEE()
		if err := writeAnswer(io.MultiWriter(w, sum), all); err != nil {
			return err
		}
		took = time.Since(began)
		_, err := w.Write(sum.Sum(nil))
		return err
	})
	return took, err
}

func isEmpty(all iter.Seq[kv.Lifetime]) bool {
	for range all {
		return false
	}
	return true
}
