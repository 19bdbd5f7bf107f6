package node

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/logqueue"
)

// The values of Config.LogFormat.
const (
	LogText = "text" // Pairs of key=value, and colours on a terminal.
	LogJSON = "json" // One object on each line.
)

// NewLogger returns a logger to stderr for the values of Config.Log and Config.LogFormat. Either may be empty
// for the default. The error is a *ConfigError.
func NewLogger(level, format string) (*logrus.Logger, error) {
	least, err := logrus.ParseLevel(cmp.Or(level, logrus.InfoLevel.String()))
	if err != nil {
		return nil, &ConfigError{
			Key: "log", Came: strconv.Quote(level), Expected: fmt.Sprintf("one of %v", logrus.AllLevels),
			Err: err,
		}
	}
	log := logrus.New()
	log.SetLevel(least)
	switch format {
	case "", LogText:
	case LogJSON:
		log.SetFormatter(&logrus.JSONFormatter{TimestampFormat: time.RFC3339Nano, DisableHTMLEscape: true})
	default:
		return nil, &ConfigError{
			Key: "logFormat", Came: strconv.Quote(format), Expected: LogText + " or " + LogJSON,
		}
	}
	return log, nil
}

// logger returns Logger, that of Slog, or its default, behind a queue. The caller drains that at its end.
func (c Config) logger() (logqueue.Logger, error) {
	switch {
	case c.Logger != nil:
		return logqueue.Wrap(c.Logger), nil
	case c.Slog != nil:
		return slogger(c.Slog.Handler(), c.Log)
	}
	log, err := NewLogger(c.Log, c.LogFormat)
	if err != nil {
		return logqueue.Logger{}, err
	}
	return logqueue.Own(log), nil
}

// awaitLog waits for the lines of a start. A program may exit at once after a start that has failed.
func awaitLog(lines *logqueue.Queue, started bool) {
	if started {
		lines.Settle()
	} else {
		lines.Drain()
	}
}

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
