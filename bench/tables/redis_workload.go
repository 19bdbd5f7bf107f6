package tables

import (
	"context"
	"errors"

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
