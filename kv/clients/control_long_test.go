//go:build long

package clients

import (
	"math/rand/v2"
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
	})
}
