package nodecmd

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/node"
	"paxon/process"
)

const (
	// hookTime is how long the command of onLeader may run before it is killed.
	hookTime = 30 * time.Second
	// hookOutput is how many bytes of its output are logged.
	hookOutput = 4 << 10
)

// hook runs the command of onLeader, one run at a time. If the leader changes several times during a run, the
// next run gets the last leader.
type hook struct {
	config node.Config
	log    logrus.FieldLogger
	limit  time.Duration
	latest chan process.ID // The leader that no run has got yet, if there is one.
	ended  chan struct{}
	quit   chan struct{}
}

func startHook(config node.Config, log logrus.FieldLogger, limit time.Duration) *hook {
	h := &hook{
		config: config, log: log, limit: limit,
		latest: make(chan process.ID, 1), ended: make(chan struct{}), quit: make(chan struct{}),
	}
	go h.serve()
	return h
}

// leaderChanged is called by the event loop alone, and never blocks.
func (h *hook) leaderChanged(leader process.ID) {
	select {
	case <-h.latest:
	default:
	}
	h.latest <- leader
}

// stop waits for the run in progress. Then it reports that there is no leader, so that the command can undo
// what it did for the last one.
func (h *hook) stop() {
	close(h.quit)
	<-h.ended
}

func (h *hook) serve() {
	defer close(h.ended)
	var told process.ID
	for {
		select {
		case leader := <-h.latest:
			h.run(told, leader)
			told = leader
		case <-h.quit:
			h.run(told, 0)
			return
		}
	}
}

func (h *hook) run(previous, leader process.ID) {
	if previous == leader {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), h.limit)
	defer cancel()
	c := exec.CommandContext(ctx, h.config.OnLeader[0], h.config.OnLeader[1:]...)
	var output head
	c.Env, c.Stdout, c.Stderr = h.environment(previous, leader), &output, &output
	c.WaitDelay = time.Second // A daemon that the command has started may keep the output open.
	killWithChildren(c)
	err := c.Run()
	log := h.log
	if leader != 0 {
		log = log.WithField("leader", leader.String())
	}
	if text := strings.TrimSpace(string(output)); text != "" {
		log = log.WithField("output", text)
	}
	switch {
	case c.ProcessState != nil && c.ProcessState.Success():
		log.Info("onLeader has run")
	case ctx.Err() != nil:
		log.WithField("after", h.limit.String()).Error("onLeader was killed")
	default:
		log.WithError(err).Error("onLeader has failed")
	}
}

// environment is that of this process with the facts, and without its tokens.
func (h *hook) environment(previous, leader process.ID) []string {
	inherited := slices.DeleteFunc(os.Environ(), func(v string) bool {
		return strings.HasPrefix(v, "PAXON_API_TOKENS=") || strings.HasPrefix(v, "PAXON_JOINING_TOKEN=")
	})
	return append(inherited,
		"PAXON_CLUSTER="+h.config.Cluster,
		fmt.Sprintf("PAXON_PROCESS=%d", h.config.Process),
		fmt.Sprintf("PAXON_LEADER=%d", leader),
		fmt.Sprintf("PAXON_PREVIOUS_LEADER=%d", previous),
		fmt.Sprintf("PAXON_IS_LEADER=%t", leader == h.config.Process),
	)
}

// head keeps the first hookOutput bytes that are written to it.
type head []byte

func (h *head) Write(p []byte) (int, error) {
	*h = append(*h, p[:min(len(p), hookOutput-len(*h))]...)
	return len(p), nil
}

// findProgram returns a *node.ConfigError if the program of a command cannot be run.
func findProgram(c node.Command) error {
	if len(c) == 0 {
		return nil
	}
	if _, err := exec.LookPath(c[0]); err != nil {
		return &node.ConfigError{
			Key: "onLeader", Came: err.Error(), Err: err,
			Expected: "a program that can be run; without /bin/sh, give a list such as [/bin/notify]",
		}
	}
	return nil
}
