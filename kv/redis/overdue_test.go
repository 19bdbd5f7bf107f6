package redis

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// A process that has just started knows neither the item nor the time when the read begins.
func TestKV9TheFirstReadFindsNoOverdueKey(t *testing.T) {
	for _, engine := range []kv.Engine{kvtest.NewMemory(), kvtest.NewTransactional()} {
		for command, want := range map[string]string{
			"GET a": "$-1\r\n", "MGET a b": "*2\r\n$-1\r\n$-1\r\n", "EXISTS a": ":0\r\n", "TTL a": ":-2\r\n",
		} {
			value := kv.Value{TTL: time.Minute}.Since(time.Now().Add(-time.Hour))
			_, _, err := engine.Change(t.Context(), "a", func(kv.Item) (kv.Item, any) {
				return kv.Item{Exists: true, Value: value.Encode()}, nil
			})
			require.NoError(t, err)
			s := quietServer(t, engine)
			s.config.Expiry.UseClocks(func() kv.Clocks {
				return kv.Clocks{Count: 1, Earliest: time.Now(), Latest: time.Now()}
			})
			require.Equal(t, want, s.ask(command), command)
			item, err := engine.Read(t.Context(), "a")
			require.NoError(t, err)
			require.False(t, item.Exists, "all processes must see the deletion")
		}
	}
}

func TestKV9ALifetimeGetsTheDateOfItsChange(t *testing.T) {
	date := time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)
	synctest.Test(t, func(t *testing.T) {
		engine := kvtest.NewMemory()
		s := quietServer(t, engine)
		s.config.Expiry.UseClocks(func() kv.Clocks { return kv.Clocks{Count: 2, Latest: date} })
		require.Equal(t, "+OK\r\n", s.ask("SET a 1 EX 60"))
		item, err := engine.Read(t.Context(), "a")
		require.NoError(t, err)
		v, err := kv.Decode(item.Value)
		require.NoError(t, err)
		require.EqualValues(t, date.UnixMilli()+1, v.Mark)
	})
}
