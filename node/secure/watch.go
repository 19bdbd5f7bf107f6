package secure

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/redact"
	"paxon/internal/text"
)

const (
	// maxFile bounds a file, in bytes. A bundle of all public CAs has a fourth of it.
	maxFile = 1 << 20
	// coarsest is the resolution of modification times on the worst file system. A file that was read within
	// that time of its last change may change again, and keep its modification time.
	coarsest = 2 * time.Second
	// trustFor is how long equal metadata stand for equal contents.
	trustFor = time.Second
)

// pathOnly is what an error expects if a credential may stand in place of its path.
const pathOnly = "the path of a file, and not its content"

// file is a path, and the key of Files that names it. An empty path stands for an empty file.
type file struct{ key, path string }

// wrong returns an error that begins with the path, unless that may be the credential itself.
func (f file) wrong(came, expected string) *FileError {
	if !redact.IsPath(f.path) {
		return &FileError{Key: f.key, Came: "the file, whose name is not shown, " + came, Expected: expected}
	}
	return &FileError{Key: f.key, Came: fmt.Sprintf("%q %s", f.path, came), Expected: expected}
}

// read returns the text of the file. The error is a *FileError.
func (f file) read() (string, error) {
	if f.path == "" {
		return "", nil
	}
	if redact.IsPEM(f.path) { // Unlike a missing file, no restart cures it.
		return "", &FileError{Key: f.key, Came: "a value that is not shown", Expected: pathOnly}
	}
	opened, err := os.Open(f.path)
	if err != nil {
		return "", f.unreadable(err)
	}
	defer opened.Close() //nolint:errcheck // It was only read.
	limited := &io.LimitedReader{R: opened, N: maxFile + 1}
	content, err := text.Read(limited)
	if limited.N == 0 {
		return "", f.wrong("has more than 1 MiB", "a smaller file: check the path")
	}
	if _, binary := errors.AsType[*text.EncodingError](err); binary && f.key != "" && f.key != "public" {
		return "", f.wrong("is not PEM", "text: convert DER with openssl x509 or openssl pkey")
	}
	if err != nil {
		return "", f.unreadable(err)
	}
	return content, nil
}

func (f file) unreadable(err error) *FileError {
	reason := err
	if inner, ok := errors.AsType[*fs.PathError](err); ok {
		reason = inner.Err
	}
	e := f.wrong(fmt.Sprintf("cannot be read (%v)", reason), "a text file that this user may read")
	e.Err = err
	if !redact.IsPath(f.path) {
		e.Expected = pathOnly + ": check the spelling, and the working directory if the path is relative"
		e.Err = reason // The error of Open quotes the path.
	}
	return e
}

// watched is a value that is parsed from files, and again when they have changed. It looks at them when the
// value is needed, so it has no goroutine and need not be closed. It is safe for concurrent use.
type watched[T any] struct {
	files []file
	parse func(contents []string) (T, error)
	log   logrus.FieldLogger

	value atomic.Pointer[T] // The last good one.

	mu       sync.Mutex
	contents []string      // Those that value was parsed from.
	seen     []fs.FileInfo // Of the files just before they were last read; nil for a missing one.
	readAt   time.Time
	problem  error // Why the files could not be used when they were last read, or nil.
}

// watch reads the files for the first time. A nil log stands for the standard logger.
func watch[T any](
	files []file, log logrus.FieldLogger, parse func([]string) (T, error),
) (*watched[T], error) {
	if log == nil {
		log = logrus.StandardLogger()
	}
	var paths []string
	for _, f := range files {
		if f.path != "" {
			paths = append(paths, f.path)
		}
	}
	w := &watched[T]{files: files, parse: parse, log: log.WithField("files", strings.Join(paths, ", "))}
	if _, err := w.load(w.stat()); err != nil {
		return nil, err
	}
	return w, nil
}

// current returns the value of the files as they are now, or the last good one.
func (w *watched[T]) current() T {
	value, _ := w.look()
	return value
}

// last returns the last good value. It does not look at the files, and so never waits.
func (w *watched[T]) last() T { return *w.value.Load() }

// look is current, and also returns why the files cannot be used.
func (w *watched[T]) look() (_ T, refused error) {
	infos := w.stat()
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.readAt) < trustFor && slices.EqualFunc(w.seen, infos, w.unchanged) {
		return w.last(), w.problem
	}
	changed, err := w.load(infos)
	switch {
	case err == nil && (changed || w.problem != nil):
		w.log.Info("files were read again")
	case err != nil && (w.problem == nil || !sameProblem(err, w.problem)):
		w.log.WithError(err).Warn("files cannot be used: the last good ones stay in use")
	}
	w.problem = err
	return w.last(), err
}

// sameProblem compares two errors, up to the present time that crypto/x509 puts into some.
func sameProblem(a, b error) bool {
	first, _, _ := strings.Cut(a.Error(), "current time")
	second, _, _ := strings.Cut(b.Error(), "current time")
	return first == second
}

// stat follows symbolic links, so it shows when Kubernetes swaps them.
func (w *watched[T]) stat() []fs.FileInfo {
	infos := make([]fs.FileInfo, len(w.files))
	for i, f := range w.files {
		if f.path != "" {
			infos[i], _ = os.Stat(f.path) // Reading reports the error.
		}
	}
	return infos
}

func (w *watched[T]) unchanged(then, now fs.FileInfo) bool {
	if then == nil || now == nil {
		return then == nil && now == nil
	}
	return os.SameFile(then, now) && then.Size() == now.Size() && then.ModTime().Equal(now.ModTime()) &&
		w.readAt.Sub(then.ModTime()) > coarsest
}

// load reads the files, and parses them if they have changed.
func (w *watched[T]) load(infos []fs.FileInfo) (changed bool, err error) {
	w.seen, w.readAt = infos, time.Now()
	contents := make([]string, len(w.files))
	for i, f := range w.files {
		if contents[i], err = f.read(); err != nil {
			return false, err
		}
	}
	if slices.Equal(contents, w.contents) {
		return false, nil
	}
	value, err := w.parse(contents)
	if err != nil {
		return false, err
	}
	w.value.Store(&value)
	w.contents = contents
	return true, nil
}
