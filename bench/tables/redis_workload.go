package tables

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/gomodule/redigo/redis"
)

// redisRecords is a connection to a store that speaks the protocol of Redis.
type redisRecords struct{ redis.Conn }

// Read implements Records.
func (r redisRecords) Read(_ context.Context, key string) ([]byte, error) {
	value, err := redis.Bytes(r.Do("GET", key))
	if errors.Is(err, redis.ErrNil) {
		return nil, nil
	}
	return value, err
}

// Write implements Records.
func (r redisRecords) Write(_ context.Context, key string, value []byte) error {
	_, err := r.Do("SET", key, value)
	return err
}

// orderByKey has a connection to Paxon keep the order of commands only at each key.
func orderByKey(c io.Writer, in *bufio.Reader) error {
	if _, err := io.WriteString(c, "*2\r\n$11\r\nPAXON.ORDER\r\n$3\r\nKEY\r\n"); err != nil {
		return err
	}
	line, err := in.ReadString('\n')
	if err == nil && line != "+OK\r\n" {
		err = fmt.Errorf("PAXON.ORDER KEY was answered by %q: expected OK", line)
	}
	return err
}

// workload runs a workload with a connection for each client.
func (s *redisStore) workload(ctx context.Context, l Load) (speed Speed, err error) {
	var clients []Records
	defer func() {
		for _, c := range clients {
			err = errors.Join(err, c.(redisRecords).Close())
		}
	}()
	for range l.Clients {
		c, err := redis.DialContext(ctx, "tcp", s.addresses[0], redis.DialReadTimeout(startTime))
		if err != nil {
			return speed, err
		}
		clients = append(clients, redisRecords{c})
	}
	return Drive(ctx, l, clients)
}
