package nodecmd

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/sirupsen/logrus"

	"paxon/command/internal/cli"
	"paxon/internal/curable"
	"paxon/internal/logqueue"
	"paxon/kv/host"
	"paxon/node"
	"paxon/seasons/catalog"
)

// Process is a kind of process: a Node or a KV.
type Process interface {
	// load reads a configuration. The error is a *node.ConfigError.
	load(from node.Source) (*configured, error)
}

// configured is a process with a valid configuration.
type configured struct {
	loaded
	// common has the keys that both kinds of process have, with defaults.
	common  node.Config
	command string // Such as "kv node".
	ignored []string
	// shared are the values that must be the same at all processes of the cluster.
	shared []setting
	// grade is the part with the lowest grade.
	grade catalog.Graded

	// checkFiles reads the files that the configuration names, and checkMachine looks at the rest.
	checkFiles, checkMachine func() error
	// checkExposure refuses a port that is open to other machines.
	checkExposure func() error
	// changed returns the keys that differ in a later configuration of the same kind.
	changed func(later *configured) []string
	// run runs the process until ctx ends or the process stops. See node.Config.AutoInit.
	run func(ctx context.Context, log logqueue.Logger, autoInit bool) error
}

// loaded is a node.Loaded of either kind.
type loaded interface {
	Explain() string
	Locate(err error) error
}

// configure returns the parts of a configured that do not depend on the kind of process.
func configure[C node.Loadable[C]](l node.Loaded[C], command string) (*configured, error) {
	// A password for the other kind of process would protect nothing.
	known := slices.Concat(node.Variables[node.Config](), node.Variables[host.Config]())
	for _, name := range l.Ignored {
		if slices.Contains(known, name) {
			return nil, &node.ConfigError{
				Variable: name, Came: "a variable of the other kind of process",
				Expected: "only those of " + command + ": unset it",
			}
		}
	}
	return &configured{
		loaded: l, command: command, ignored: l.Ignored,
		changed: func(later *configured) []string { return later.loaded.(node.Loaded[C]).Changed(l) },
	}, nil
}

// errStdinEnded says that the parent of this process is gone.
var errStdinEnded = errors.New("standard input has ended: this process ends with its parent")

// Run runs a process until ctx ends or the process stops. Once the configuration is read, all output is in
// the format of its log. A failure is then logged, and returned as a *cli.EndedError.
func Run(ctx context.Context, p Process, from node.Source, stderr io.Writer) error {
	return run(ctx, p, from, stderr, false)
}

func run(ctx context.Context, p Process, from node.Source, stderr io.Writer, autoInit bool) error {
	hangUps := make(chan os.Signal, 1)
	signal.Notify(hangUps, syscall.SIGHUP) // Until the program exits, or a late one would kill it.
	cli.SurviveClosedPipes()
	c, err := p.load(from)
	if err != nil {
		return refuse(&cli.UsageError{Err: err}, c, from, stderr)
	}
	if err := curable.Gravest(c.checkFiles(), c.checkExposure()); err != nil {
		return refuse(c.blame(err), c, from, stderr)
	}
	log, err := newLog(c.common, stderr)
	if err != nil {
		return err
	}
	defer captureStandardLog(log)()
	if len(c.ignored) > 0 {
		log.WithField("variables", strings.Join(c.ignored, ", ")).Warn("unknown variables are ignored")
	}
	if g := c.grade; g.Grade != catalog.Production {
		c.entry(log).WithFields(logrus.Fields{
			"part": g.Name, "grade": string(g.Grade), "limit": g.Limit,
		}).Warn("not graded for production: see docs/grades.md")
	}
	ended := make(chan struct{})
	var reloads sync.WaitGroup
	reloads.Go(func() {
		for {
			select {
			case <-hangUps:
				c.reload(p, from, log)
			case <-ended:
				return
			}
		}
	})
	err = c.run(ctx, log, autoInit)
	if mistake, ok := errors.AsType[*node.ConfigError](err); ok {
		err = c.blame(mistake)
	}
	close(ended)
	reloads.Wait()
	return conclude(c.entry(log), err)
}

// entry returns the log with the number of the process, if the configuration has one.
func (c *configured) entry(log logqueue.Logger) logqueue.Logger {
	if c.common.Process == 0 {
		return log
	}
	return log.With("process", c.common.Process.String())
}

// blame locates a mistake in the configuration. The result is a *cli.UsageError only if no restart can cure
// it, because a supervisor leaves the process down after that status.
func (c *configured) blame(mistake error) error {
	located := c.Locate(mistake)
	if curable.Is(mistake) {
		return located
	}
	return &cli.UsageError{Err: located}
}

// refuse reports why a process does not start, as JSON if it is known that the log has that format.
func refuse(err error, c *configured, from node.Source, stderr io.Writer) error {
	json := slices.Contains(from.Environment, "PAXON_LOG_FORMAT="+node.LogJSON)
	if !json && (c == nil || c.common.LogFormat != node.LogJSON) {
		return err
	}
	log, unexpected := newLog(node.Config{LogFormat: node.LogJSON}, stderr)
	if unexpected != nil {
		return errors.Join(err, unexpected)
	}
	return conclude(log, err)
}

// conclude logs why a process has ended, and returns its exit status as an error.
func conclude(log logqueue.Logger, err error) error {
	defer log.Queue.Drain()
	if err == nil {
		return nil
	}
	if errors.Is(err, node.ErrRemoved) { // It is no failure, so a supervisor must not restart the process.
		log.WithField("status", 0).Warn("exiting: the cluster has removed this process")
		return nil
	}
	status := 1
	if _, ok := errors.AsType[*cli.UsageError](err); ok {
		status = 2
	}
	log.Queue.SetLevel(max(log.Queue.Level(), logrus.ErrorLevel), func() {
		log.WithField("status", status).Error(err)
	})
	return &cli.EndedError{Status: status}
}

// RunUntilEnd is Run for a child of a command such as "paxon cluster". It also ends, as in a crash, at the
// end of an input. It needs no "paxon init", because its parent makes the directories itself.
func RunUntilEnd(ctx context.Context, p Process, from node.Source, input io.Reader, stderr io.Writer) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		_, _ = io.Copy(io.Discard, input) // What ends the input does not matter.
		cancel(errStdinEnded)
	}()
	return run(ctx, p, from, stderr, true)
}

// await waits until ctx ends or the process has stopped. The error is errStdinEnded if nobody is left to
// finish requests for.
func await(ctx context.Context, log logrus.FieldLogger, stopped <-chan struct{}) error {
	select {
	case <-ctx.Done():
		if errors.Is(context.Cause(ctx), errStdinEnded) {
			return errStdinEnded
		}
		log.Info("stopping")
	case <-stopped:
	}
	return nil
}
