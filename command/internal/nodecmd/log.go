package nodecmd

import (
	"io"
	stdlog "log"
	"slices"
	"strings"

	"github.com/sirupsen/logrus"

	"paxon/command/internal/cli"
	"paxon/internal/logqueue"
	"paxon/node"
)

// newLog returns the one logger of a process. It never waits, and conclude drains it.
func newLog(c node.Config, stderr io.Writer) (logqueue.Logger, error) {
	log, err := node.NewLogger(c.Log, c.LogFormat)
	if err != nil {
		return logqueue.Logger{}, err
	}
	log.SetOutput(cli.Unguarded(stderr))
	return logqueue.Own(log), nil
}

// captureStandardLog sends the lines of Go's package log to a logger. Libraries use it, such as net/http for
// failed TLS handshakes.
func captureStandardLog(log logrus.FieldLogger) (restore func()) {
	out, flags := stdlog.Writer(), stdlog.Flags()
	stdlog.SetOutput(warnings{log})
	stdlog.SetFlags(0)
	return func() {
		stdlog.SetOutput(out)
		stdlog.SetFlags(flags)
	}
}

// warnings logs each write as a warning.
type warnings struct{ log logrus.FieldLogger }

func (w warnings) Write(line []byte) (int, error) {
	w.log.Warn(strings.TrimSpace(string(line)))
	return len(line), nil
}

// reload reads the configuration again, and applies its log level. It names the other keys that differ from
// those that the process has started with.
func (c *configured) reload(p Process, from node.Source, log logqueue.Logger) {
	entry := c.entry(log)
	later, err := p.load(from)
	var level logrus.Level
	if err == nil {
		level, err = logrus.ParseLevel(later.common.Log)
	}
	if err != nil {
		entry.WithError(err).Error("configuration not read again: the process goes on as it was")
		return
	}
	keys := slices.DeleteFunc(c.changed(later), func(key string) bool { return key == "log" })
	log.Queue.SetLevel(level, func() {
		if len(keys) > 0 {
			entry.WithField("keys", strings.Join(keys, ", ")).Warn("changed keys need a restart")
		}
		entry.WithField("log", level.String()).Info("configuration read again")
	})
}
