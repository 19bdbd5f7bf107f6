package host

import (
	"context"
	"encoding/json"
	"strconv"
	"time"

	"paxon/internal/hidden"
	"paxon/internal/inquiry"
	"paxon/kv/redis"
)

// compared are the settings of a store that "paxon status" compares, beside those of its process.
type compared struct {
	SplitCommands    bool          `yaml:"splitCommands"`
	CommandTimeout   time.Duration `yaml:"commandTimeout"`
	RedisConnections int           `yaml:"redisConnections"`
}

func (c Config) compared() compared {
	c = c.Complete()
	return compared{c.SplitCommands, c.CommandTimeout, c.RedisConnections}
}

// statusTime bounds PAXON.STATUS, which waits for the peers.
const statusTime = 3*time.Second + inquiry.MostWait

// statusCommand is PAXON.STATUS [TIME]. Its answer has the status of this process as JSON. With a time, the
// number and the status of each peer follow that has answered within it.
func (e engine) statusCommand() redis.Command {
	run := func(ctx context.Context, args []string) ([]string, error) {
		within, err := waitOf(args)
		if err != nil {
			return nil, err
		}
		desk := hidden.Get(e.monitor).Inquiries
		own, err := desk.Describe(ctx)
		if err != nil {
			return nil, err
		}
		text, err := json.Marshal(own)
		all := []string{string(text)}
		if within > 0 {
			for p, status := range desk.Ask(ctx, within) {
				all = append(all, strconv.Itoa(int(p)), string(status))
			}
		}
		return all, err
	}
	return redis.Command{
		Name: "paxon.status", Summary: "Describe the cluster, for paxon status", Run: run,
		Timeout: statusTime,
	}
}

// waitOf returns the time in the arguments of PAXON.STATUS, or 0 if there are none.
func waitOf(args []string) (time.Duration, error) {
	if len(args) == 0 {
		return 0, nil
	}
	within, err := time.ParseDuration(args[0])
	if len(args) > 1 || err != nil || within <= 0 {
		return 0, &usageError{"other arguments", "none, or how long to wait for the peers, such as 1s"}
	}
	return within, nil
}
