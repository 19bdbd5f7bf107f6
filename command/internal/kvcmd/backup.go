package kvcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/gomodule/redigo/redis"
)

// OpenBackup begins a backup at a process, and returns its bytes. The caller closes them.
func (a Access) OpenBackup(ctx context.Context, address string) (io.ReadCloser, error) {
	client, err := a.client(address)
	if err != nil {
		return nil, err
	}
	t := &transfer{ctx: ctx, client: client}
	answer, err := t.ask(ctx, "BEGIN")
	if err != nil {
		client.close()
		return nil, err
	}
	t.name = answer[0]
	return t, nil
}

// transfer reads a backup from a process of the store, by PAXON.BACKUP.
type transfer struct {
	ctx    context.Context
	client *client
	name   string
	unread string
	ended  bool
}

// ask returns an answer of at least one string.
func (t *transfer) ask(ctx context.Context, args ...any) ([]string, error) {
	answer, err := redis.Strings(t.client.do(ctx, "PAXON.BACKUP", args...))
	if err == nil && len(answer) == 0 {
		err = errors.New("an empty answer: expected a process of Paxon's store")
	}
	if err != nil && strings.Contains(err.Error(), "unexpected response line") {
		err = errors.New("it speaks HTTP or another protocol: " +
			"expected the port for clients of Redis, or http://")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", t.client.address, advise(err))
	}
	return answer, nil
}

func (t *transfer) Read(p []byte) (int, error) {
	for t.unread == "" {
		if t.ended {
			return 0, io.EOF
		}
		answer, err := t.ask(t.ctx, "NEXT", t.name)
		if err != nil {
			return 0, err
		}
		t.unread, t.ended = strings.Join(answer[1:], ""), answer[0] != "more"
	}
	n := copy(p, t.unread)
	t.unread = t.unread[n:]
	return n, nil
}

// Close gives up an unfinished transfer, so that the process can begin another at once.
func (t *transfer) Close() error {
	if !t.ended {
		_, _ = t.ask(context.WithoutCancel(t.ctx), "END", t.name) // Otherwise it ends after a minute.
	}
	t.client.close()
	return nil
}
