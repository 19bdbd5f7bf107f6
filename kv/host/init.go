package host

import (
	"context"
	"strconv"
	"strings"

	"paxon/internal/text"
	"paxon/kv/redis"
)

// Init lets a founder found its cluster, with any engine: see node.Node.Init.
func (p *Process) Init() error { return p.engine.monitor.Init() }

// initCommand is PAXON.INIT. Its answer has two texts: whether the process lacks the permission to found, and
// why it is not ready. The second is empty once it is.
func (e engine) initCommand() redis.Command {
	run := func(ctx context.Context, args []string) ([]string, error) {
		switch {
		case len(args) == 0:
			if err := e.monitor.Init(); err != nil {
				return nil, err
			}
		case len(args) > 1 || !strings.EqualFold(args[0], "STATUS"):
			return nil, &usageError{"other arguments", "none, or STATUS"}
		}
		awaits, problem := e.monitor.AwaitsInit(), ""
		if err := e.monitor.Ready(ctx); err != nil {
			problem = text.Brief(err.Error())
		}
		return []string{strconv.FormatBool(awaits), problem}, nil
	}
	return redis.Command{Name: "paxon.init", Summary: "Found a new cluster, for paxon init", Run: run}
}
