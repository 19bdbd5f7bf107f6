package node

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	"github.com/sirupsen/logrus"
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

// logger returns Logger, that of Slog, or its default.
func (c Config) logger() (logrus.FieldLogger, error) {
	switch {
	case c.Logger != nil:
		return c.Logger, nil
	case c.Slog != nil:
		return slogger(c.Slog.Handler(), c.Log)
	}
	return NewLogger(c.Log, c.LogFormat)
}
