package host

import (
	"context"
	"sync"

	"paxon/kv"
	"paxon/kv/redis"
)

type backups struct{}

func newBackups(Config, kv.Engine, *kv.Expiry) *backups { return &backups{} }

func (*backups) commands(context.Context, *sync.WaitGroup) []redis.Command { return nil }
