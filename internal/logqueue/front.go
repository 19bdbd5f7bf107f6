package logqueue

import (
	"fmt"
	"io"
	"os"
	"reflect"

	"github.com/sirupsen/logrus"
)

// Logger is a logger, and the queue that its lines pass through.
type Logger struct {
	*logrus.Entry
	Queue *Queue
}

// With returns a logger with a further field, on the same queue.
func (l Logger) With(key string, value any) Logger { return Logger{l.WithField(key, value), l.Queue} }

// Wrap returns a logger whose lines reach another one through a queue. The level of that other logger
// decides what is queued. A logger that has a queue keeps it.
//
// The slices and maps in fields are copied. What a pointer in a field leads to must not change afterwards.
func Wrap(log logrus.FieldLogger) Logger {
	e := log.WithFields(nil)
	if in, queued := e.Logger.Formatter.(intake); queued {
		return Logger{e, in.queue}
	}
	q := &Queue{to: e.Dup(), front: logrus.New()}
	q.front.Out, q.front.Formatter, q.front.Level = io.Discard, intake{q}, logrus.TraceLevel
	q.front.ReportCaller, q.front.ExitFunc = e.Logger.ReportCaller, e.Logger.ExitFunc
	q.front.AddHook(intake{q})
	e.Logger = q.front
	return Logger{e, q}
}

// Own is Wrap for a logger that nobody else uses. It also counts the lines whose write fails.
func Own(log *logrus.Logger) Logger {
	e := Wrap(log)
	if !hasMode(log.Out, os.ModeCharDevice) { // Logrus must see a terminal, for its colours.
		log.SetOutput(checked{log.Out, e.Queue})
	}
	return e
}

// Level returns the least severe level that is logged.
func (q *Queue) Level() logrus.Level { return q.to.Logger.GetLevel() }

// SetLevel changes the level of the logger behind the queue. Announce logs the change, at the more verbose
// one of the two levels.
func (q *Queue) SetLevel(level logrus.Level, announce func()) {
	q.to.Logger.SetLevel(max(level, q.Level()))
	announce()
	q.Settle() // The new level also applies to the lines that still wait.
	q.to.Logger.SetLevel(level)
}

// intake is the hook that queues each line, and a formatter that does no work.
type intake struct{ queue *Queue }

func (intake) Levels() []logrus.Level               { return logrus.AllLevels }
func (intake) Format(*logrus.Entry) ([]byte, error) { return nil, nil }

func (in intake) Fire(e *logrus.Entry) error {
	q := in.queue
	if set := q.front.GetLevel(); set != logrus.TraceLevel { // A program has set it through Entry.Logger.
		q.to.Logger.SetLevel(set)
		q.front.SetLevel(logrus.TraceLevel)
	}
	if e.Level <= q.Level() {
		q.add(lineOf(e))
	}
	if e.Level <= logrus.FatalLevel { // The program ends next.
		q.Drain()
	}
	return nil
}

// What a line and a field count beside their text.
const (
	lineBytes  = 512
	fieldBytes = 64
)

// lineOf copies an entry.
func lineOf(e *logrus.Entry) line {
	l := line{e.Dup(), lineBytes + len(e.Message)}
	l.Level, l.Message = e.Level, e.Message
	for name, value := range l.Data {
		l.bytes += fieldBytes + len(name) + len(fmt.Sprint(value))
		switch v := reflect.ValueOf(value); {
		case v.Kind() == reflect.Slice && !v.IsNil():
			l.Data[name] = reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v).Interface()
		case v.Kind() == reflect.Map && !v.IsNil():
			clone := reflect.MakeMap(v.Type())
			for k, element := range v.Seq2() {
				clone.SetMapIndex(k, element)
			}
			l.Data[name] = clone.Interface()
		}
	}
	return l
}

// checked tells a queue of each write that fails. Logrus would report that to standard error.
type checked struct {
	io.Writer
	queue *Queue
}

func (c checked) Write(p []byte) (int, error) {
	if _, err := c.Writer.Write(p); err != nil {
		c.queue.Failed()
	}
	return len(p), nil
}

// hasMode tells whether a writer is a file of one of these kinds.
func hasMode(w io.Writer, kinds os.FileMode) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&kinds != 0
}
