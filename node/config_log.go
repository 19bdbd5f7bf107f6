package node

import (
	"cmp"
	"fmt"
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
