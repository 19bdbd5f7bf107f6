//go:build long || hunt

package clients

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"

	"github.com/gomodule/redigo/redis"
	goredis "github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
)

// piper sends commands as one pipeline of a library with its defaults, and returns a text for each answer.
// A command is words with spaces between them.
type piper func(ctx context.Context, address string, commands []string) (answers []string, err error)

// Only rueidis reads while it writes.
var pipers = map[string]piper{
	"go-redis": pipeGoRedis, "redigo": pipeRedigo, "rueidis": pipeRueidis, "redis-py": pipeRedisPy,
}

func words(command string) []any { return redis.Args{}.AddFlat(strings.Split(command, " ")) }

func pipeGoRedis(ctx context.Context, address string, commands []string) (answers []string, _ error) {
	c := goredis.NewClient(&goredis.Options{Addr: address})
	defer c.Close()
	p := c.Pipeline()
	for _, command := range commands {
		p.Do(ctx, words(command)...)
	}
	results, _ := p.Exec(ctx) // Each result has its error.
	for _, result := range results {
		value, err := result.(*goredis.Cmd).Result()
		if _, answered := errors.AsType[goredis.Error](err); err != nil && !answered {
			return nil, err
		}
		answers = append(answers, fmt.Sprint(value, err))
	}
	return answers, nil
}

func pipeRedigo(ctx context.Context, address string, commands []string) ([]string, error) {
	c, err := redis.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	return pipeOn(c, commands)
}

// text describes an answer that redigo has read.
func text(answer any) string { return fmt.Sprintf("%s", answer) }

func pipeOn(c redis.Conn, commands []string) (answers []string, _ error) {
	for _, command := range commands {
		all := words(command)
		if err := c.Send(all[0].(string), all[1:]...); err != nil {
			return nil, err
		}
	}
	results, err := redis.Values(c.Do(""))
	for _, result := range results {
		answers = append(answers, text(result))
	}
	return answers, err
}

func pipeRueidis(ctx context.Context, address string, commands []string) (answers []string, _ error) {
	c, err := rueidis.NewClient(rueidis.ClientOption{InitAddress: []string{address}})
	if err != nil {
		return nil, err
	}
	defer c.Close()
	var all rueidis.Commands
	for _, command := range commands {
		all = append(all, c.B().Arbitrary(strings.Split(command, " ")...).Build())
	}
	for _, result := range c.DoMulti(ctx, all...) {
		if err := result.NonRedisError(); err != nil {
			return nil, err
		}
		answers = append(answers, fmt.Sprint(result.ToAny()))
	}
	return answers, nil
}

func pipeRedisPy(ctx context.Context, address string, commands []string) ([]string, error) {
	_, port, _ := strings.Cut(address, ":")
	run := exec.CommandContext(ctx, "/usr/bin/python3", "python/pipeline.py", port)
	run.Stdin = strings.NewReader(strings.Join(commands, "\n"))
	out, err := run.CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, out)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n"), nil
}
