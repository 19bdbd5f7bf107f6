//go:build long

package clients

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

func TestControl(t *testing.T) {
	r := rand.New(rand.NewPCG(*seed, 0))
	long := value(r, 1<<20)
	control(t, []trial{
		{"mixed", "go-redis rueidis " + patient, 0, mixed(r, 50, 20_000)},
		{"both write", "go-redis redigo", 0, behind(long, 24, "ECHO "+long)},
		{"deep", "redigo", 0, behind(long[:100], 30_000, "GET s0")},
		{"largest", "redigo", 32 << 20, behind(value(r, largest), 0, "")},
		{"transactions", "redigo", 0, transactions(r, 200)},
		{"collections", "go-redis redigo", 0, collections(r, 60)},
	})
}

// collections returns so many stretches of commands without MULTI. Each is on a hash, on a sorted set, or on
// several keys in turns. Some commands fail.
func collections(r *rand.Rand, count int) (commands []string) {
	hash := "HSET h # $;HSET h # # # #;HSETNX h # #;HINCRBY h # #;HINCRBYFLOAT h # 0.5;HDEL h # #;HGET h #;" +
		"HMGET h # #;HSTRLEN h #;HLEN h;EXPIRE h 1000 NX;PERSIST h;ZADD h 1 #;HINCRBY h # x"
	set := "ZADD z # #;ZADD z GT CH # # # #;ZINCRBY z # #;ZREM z # #;ZSCORE z #;ZMSCORE z # #;ZCARD z;" +
		"ZRANGE z -3 -1;ZCOUNT z 0 #;EXPIRE z 1000;HSET z # #;TYPE z"
	kinds := []string{hash, set, hash + ";" + set + ";APPEND s0 $;STRLEN s0;SET s1 #;INCR s1"}
	for range count {
		forms := strings.Split(kinds[r.IntN(len(kinds))], ";")
		for range r.IntN(200) {
			words := strings.Fields(forms[r.IntN(len(forms))])
			for i, word := range words {
				switch word {
				case "#":
					words[i] = fmt.Sprint(r.IntN(100))
				case "$":
					words[i] = value(r, 1+r.IntN(500))
				}
			}
			commands = append(commands, strings.Join(words, " "))
		}
		commands = append(commands, []string{"PING", "TYPE h", "TYPE z", "DEL h", "DEL z"}[r.IntN(5)])
	}
	return commands
}
