package caspaxos_test

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

// share runs users of one key for some time. Each process has one letter: w writes, L writes a long value,
// d deletes, r reads, and - has no user.
func (c *cluster) share(letters string, during time.Duration) (answers []int, longest time.Duration) {
	changes := map[rune]caspaxos.Change{'w': zeros(1), 'L': zeros(128 << 10), 'd': caspaxos.Delete{}}
	var users []*user
	for i, letter := range letters {
		if letter != '-' {
			users = append(users, c.repeat(process.ID(i+1), "k", changes[letter], 0))
		}
	}
	c.world.Until(c.world.Now() + during)
	for _, u := range users {
		answers, longest = append(answers, u.answers), max(longest, u.longest())
	}
	return answers, longest
}

func TestEachMemberGetsItsTurn(t *testing.T) {
	world := []place{{0, 0}, {20, 0}, {70, 30}, {150, 20}, {-110, 60}}
	for name, scene := range map[string]struct {
		places
		users string
	}{
		"a far writer":            {places{at: regions()}, "www"},
		"a far reader":            {places{at: regions()}, "w-r"},
		"a key that is absent":    {places{at: regions()}, "ddd"},
		"no stable storage":       {places{at: regions(), volatile: true}, "www"},
		"a reader at 300 ms":      {places{at: append(ring(2, 10), place{300, 0})}, "wwr"},
		"one far from four":       {places{at: append(ring(4, 10), place{250, 0})}, "wwwww"},
		"two far from three":      {places{at: append(ring(3, 10), place{200, 0}, place{201, 0})}, "wwwww"},
		"five regions":            {places{at: world}, "wwwww"},
		"five regions, and reads": {places{at: world}, "wwwrr"},
		"an earlier acceptor":     {places{at: regions(), older: []process.ID{2}}, "w-w"},
		"an earlier rival":        {places{at: regions(), older: []process.ID{2}}, "ww-"},
		"a near mere proposer":    {places{at: append(regions(), place{0, 20}), gateways: 1}, "wrww"},
		"a far mere proposer":     {places{at: append(ring(3, 22), place{174, 0}), gateways: 1}, "wwww"},
		"mere proposers":          {places{at: ring(5, 5), gateways: 2}, "w--ww"},
	} {
		t.Run(name, func(t *testing.T) {
			_, longest := scene.start(t).share(scene.users, 10*time.Second)
			require.Less(t, longest, 2*time.Second)
		})
	}
}

// The last process reaches only the acceptors in the middle. Its rivals never get its prepares.
func TestAWriterBesideACutLinkGetsItsTurn(t *testing.T) {
	for name, scene := range map[string]struct {
		places
		rivals []process.ID
	}{
		"40 ms away":      {places{at: append(ring(2, 2), place{40, 0})}, []process.ID{1}},
		"200 ms away":     {places{at: append(ring(2, 2), place{200, 0})}, []process.ID{1}},
		"two rivals":      {places{at: append(ring(4, 2), place{40, 0})}, []process.ID{1, 2}},
		"a mere proposer": {places{at: append(ring(3, 2), place{40, 0}), gateways: 1}, []process.ID{1}},
	} {
		c, far := scene.start(t), process.ID(len(scene.at))
		users := []*user{c.repeat(far, "k", zeros(1), 100*ms)}
		for _, p := range scene.rivals {
			c.world.Cut(p, far, true)
			c.world.Cut(far, p, true)
			users = append(users, c.repeat(p, "k", zeros(1), 10*ms))
		}
		c.world.Until(10 * time.Second)
		assert.Less(t, users[0].longest(), 2*time.Second, name)
		for _, near := range users[1:] {
			assert.Less(t, near.longest(), time.Second, name)
		}
	}
}

func TestEqualWritersGetEqualShares(t *testing.T) {
	for _, trip := range []int{2, 20, 200} {
		g := places{at: ring(3, float64(trip))}
		answers, _ := g.start(t).share("www", time.Duration(trip)*time.Second)
		require.Greater(t, 10*slices.Min(answers), 7*slices.Max(answers), "%d ms: %v", trip, answers)
	}
}

func TestAHotKeyKeepsMostOfItsRate(t *testing.T) {
	alone, _ := (&places{at: ring(3, 0.5)}).start(t).share("w", time.Second)
	shared, _ := (&places{at: ring(3, 0.5)}).start(t).share("www", time.Second)
	require.Greater(t, 10*(shared[0]+shared[1]+shared[2]), 9*alone[0])
}

// A phase takes longer than Limits.MaxBackoff, and each needless prepare makes all acceptors send the value.
func TestRivalsShareALongValueOnThinLinks(t *testing.T) {
	for users, gateways := range map[string]int{"LLL": 0, "LLLLL": 0, "L--LL": 2, "---LL": 2} {
		g := places{at: ring(len(users), 2), rate: thin, gateways: gateways}
		answers, _ := g.start(t).share(users, 30*time.Second)
		require.Greater(t, slices.Min(answers), 5, users)
	}
	g := places{at: ring(3, 2), rate: thin / 8, older: []process.ID{2}}
	answers, _ := g.start(t).share("LLL", 5*time.Minute)
	require.Greater(t, answers[0]+answers[1]+answers[2], 30, "beside an earlier build")
}

// Each round takes longer than the usual claim of 600 ms. Rivals that are equally slow must yield for longer.
func TestEquallySlowRivalsYieldForAWholeRound(t *testing.T) {
	g := places{at: ring(3, 2), rate: thin / 8}
	answers, _ := g.start(t).share("LLL", 2*time.Minute)
	require.Greater(t, slices.Min(answers), 6, answers)
}

// A full link delays each message of its member by seconds. A command of the store has 2 s.
func TestASlowMinorityDoesNotHoldAKey(t *testing.T) {
	for _, trip := range []float64{1500, 4000} {
		for name, scene := range map[string]places{
			"one of three":    {at: append(ring(2, 20), place{trip, 0})},
			"two of five":     {at: append(ring(3, 20), place{trip, 0}, place{0, trip * 1.1})},
			"a mere proposer": {at: append(ring(3, 20), place{trip, 0}), gateways: 1},
		} {
			c := scene.start(t)
			var users []*user
			for _, p := range c.world.All() {
				users = append(users, c.repeat(p, "k", zeros(1), 200*ms))
			}
			c.world.Until(30 * time.Second)
			for _, healthy := range users[:2] {
				assert.Less(t, healthy.longest(), 2*time.Second, "%s at %v ms", name, trip)
			}
		}
	}
}

// A collection writes tombstones to all acceptors, so its accept takes as long as the slowest member does.
func TestACollectionDoesNotLengthenAClaim(t *testing.T) {
	c := (&places{at: append(ring(2, 20), place{3000, 0})}).start(t)
	c.repeat(3, "k", zeros(1), 0)
	healthy := c.repeat(1, "k", zeros(1), 2*time.Second)
	for i := range 40 {
		key := strconv.Itoa(i)
		c.change(1, key, zeros(1))
		c.change(1, key, caspaxos.Delete{})
		c.world.Until(c.world.Now() + 5*time.Second)
	}
	require.Less(t, healthy.longest(), time.Second)
}

// A client behind a load balancer writes its key at one process after the other.
func TestAWriteWithoutARivalDoesNotBackOff(t *testing.T) {
	const trip = ms
	withGateways := places{at: append(ring(3, 1), place{}, place{}), gateways: 2}
	for name, scene := range map[string]struct {
		places
		through []process.ID
		trips   int
	}{
		// The process's own acceptor refuses the outdated round at once.
		"members":        {places{at: ring(3, 1)}, []process.ID{1, 2, 3}, 2},
		"mere proposers": {withGateways, []process.ID{4, 5}, 3},
	} {
		c := scene.start(t)
		for _, p := range slices.Repeat(scene.through, 10) {
			c.world.Until(c.world.Now() + 20*ms)
			_, took := c.change(p, "k", zeros(1))
			assert.Less(t, took, time.Duration(scene.trips)*trip+trip/2, name)
		}
	}
}

// The rival crashes at each point of its round. Its first phase has waited for the end of a partition.
func TestAClaimEndsSoonAfterACrash(t *testing.T) {
	for after := time.Duration(0); after < 2*time.Second; after += 100 * ms {
		c := (&places{at: regions()}).start(t)
		near := c.repeat(1, "k", zeros(1), 0)
		c.repeat(3, "k", zeros(1), 0)
		for _, broken := range []bool{true, false} {
			c.world.Until(c.world.Now() + 2*time.Second)
			c.isolate(3, broken)
		}
		c.world.Until(c.world.Now() + after)
		c.world.Crash(3)
		c.world.Until(c.world.Now() + 2*time.Second)
		require.Less(t, near.longest(), time.Second)
	}
}

// A deletion of an absent key leaves a promise that no accept follows.
func TestAnUnusedPromiseDelaysNobody(t *testing.T) {
	c := (&places{at: ring(3, 2)}).start(t)
	c.change(3, "k", caspaxos.Delete{})
	c.change(2, "k", caspaxos.Delete{})
	_, took := c.change(1, "k", zeros(1))
	require.Less(t, took, 40*ms)
	_, took = c.change(1, "k", zeros(1))
	require.Less(t, took, 3*ms, "the next change takes one round trip")
}

// No bytes in a prepare make a proposer wait without end.
func FuzzClaim(f *testing.F) {
	f.Add([]byte{0x80})
	f.Add([]byte("\xff\xff\xff\xff\xff\xff\x7f\xff\xff\xff\xff\xff\xff\xff\xff\x7f"))
	f.Fuzz(func(t *testing.T, claim []byte) {
		c := (&places{at: regions()}).start(t)
		m := caspaxos.Ask{Key: "k", Epoch: 1, Value: claim}
		m.Round.Number, m.Round.Process = 9, 3
		c.world.Call(1, func() { require.True(t, c.at(1).CASPaxos.Receive(3, m)) })
		u := c.repeat(1, "k", zeros(1), 0)
		c.until(16*time.Second, func() bool { return u.answers > 0 })
	})
}
