package node

import (
	"context"
	"io"
	"log/slog"
	"maps"
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/internal/logqueue"
)

// slogger returns a logger whose lines go to a handler of log/slog. Without a level, it takes the least
// severe one that the handler has enabled now.
func slogger(to slog.Handler, level string) (logqueue.Logger, error) {
	log, err := NewLogger(level, "")
	if err != nil {
		return logqueue.Logger{}, err
	}
	if level == "" {
		log.SetLevel(logrus.ErrorLevel)
		for _, l := range logrus.AllLevels[logrus.WarnLevel:] {
			if to.Enabled(context.Background(), slogLevel(l)) {
				log.SetLevel(l)
			}
		}
	}
	log.SetOutput(io.Discard)
	queued := logqueue.Wrap(log)
	hook := toSlog{to, queued.Queue}
	log.SetFormatter(hook)
	log.AddHook(hook)
	return queued, nil
}

func slogLevel(l logrus.Level) slog.Level {
	switch l {
	case logrus.TraceLevel:
		return 2*slog.LevelDebug - slog.LevelInfo
	case logrus.DebugLevel:
		return slog.LevelDebug
	case logrus.InfoLevel:
		return slog.LevelInfo
	case logrus.WarnLevel:
		return slog.LevelWarn
	default:
		return slog.LevelError
	}
}

// toSlog is the hook that passes each line on, and a formatter that does no work.
type toSlog struct {
	handler slog.Handler
	queue   *logqueue.Queue
}

func (toSlog) Levels() []logrus.Level               { return logrus.AllLevels }
func (toSlog) Format(*logrus.Entry) ([]byte, error) { return nil, nil }

func (s toSlog) Fire(e *logrus.Entry) error {
	ctx, level := context.Background(), slogLevel(e.Level)
	if !s.handler.Enabled(ctx, level) {
		return nil
	}
	line := slog.NewRecord(e.Time, level, e.Message, 0)
	for _, key := range slices.Sorted(maps.Keys(e.Data)) {
		line.AddAttrs(slog.Any(key, e.Data[key]))
	}
	if s.handler.Handle(ctx, line) != nil {
		s.queue.Failed()
	}
	return nil
}
