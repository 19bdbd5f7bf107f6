package link

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// introducing makes a process introduce itself with members, and accept only peers with the same ones. The
// starts of those that it meets go into a channel.
func introducing(members, lot string, met chan<- Start) func(c *Config) {
	return func(c *Config) {
		c.Introduce = func(to process.ID) Introduction {
			return Introduction{Members: members, Lot: lot, Seen: Start{process.Incarnation(to), "seen"}}
		}
		c.Judge = func(_ process.ID, i Introduction) error {
			if i.Members != members {
				return errors.New(members + " are not " + i.Members)
			}
			if i.Seen != (Start{process.Incarnation(c.Self), "seen"}) {
				return errors.New("another one is meant")
			}
			return nil
		}
		c.Met = func(_ process.ID, _ string, s Start) error {
			met <- s
			return nil
		}
	}
}

// Introductions that do not match are refused on both sides, with the reason.
func TestLK4Introduction(t *testing.T) {
	met := make(chan Start, 1<<10)
	r := newRelays(t, 2)
	p1 := start(t, r, 1, introducing("p1, p2", "one", met))
	other := start(t, r, 2, introducing("p2", "other", met))
	for _, p := range []*host{p1, other} {
		eventually(t, func() bool {
			s := p.Stats()
			return strings.Contains(s.Refusal, "are not") &&
				strings.Contains(s.Peers[3-p.config.Self].Problem, "are not")
		})
	}
	require.Empty(t, met)
	other.Close()

	p2 := start(t, r, 2, introducing("p1, p2", "two", met))
	p1.awaitConnected(t, 2)
	p2.awaitConnected(t, 1)
	missing := map[Start]bool{{1, "one"}: true, {1, "two"}: true} // They come in any order.
	await(t, met, func(s Start) bool {
		delete(missing, s)
		return len(missing) == 0
	})
}

// A process with Introduce talks to one without, whichever of them dials.
func TestAProcessWithoutIntroduceIsNotJudged(t *testing.T) {
	for _, earlier := range []process.ID{1, 2} {
		met := make(chan Start, 1<<10)
		r := newRelays(t, 2)
		old := start(t, r, earlier, nil)
		today := start(t, r, 3-earlier, introducing("p1, p2", "today", met))
		old.awaitConnected(t, 3-earlier)
		today.awaitConnected(t, earlier)
		require.Equal(t, Start{Incarnation: 1}, await(t, met, anything))
	}
}

// A process whose Met fails receives nothing.
func TestLK4Unmet(t *testing.T) {
	const disk = "the disk has failed"
	r := newRelays(t, 2)
	p1 := start(t, r, 1, func(c *Config) {
		c.Met = func(process.ID, string, Start) error { return errors.New(disk) }
	})
	start(t, r, 2, nil)
	p1.awaitLog(t, "not connected", disk)
	require.Zero(t, p1.Stats().Peers[2].Connects)
}

// The reason that is sent to a peer has a limited length.
func TestLongRefusal(t *testing.T) {
	var b strings.Builder
	refuse(&b, errors.New(strings.Repeat("\x00", 1<<20)))
	_, body, err := readVersion(strings.NewReader(b.String()), introductionVersion)
	require.NoError(t, err)
	i, err := decodeCard(body)
	require.NoError(t, err)
	require.Len(t, i.Refusal, maxRefusal)
	_, err = decodeCard([]byte("{"))
	var bad *GreetingError
	require.ErrorAs(t, err, &bad)
}

func TestTheDirectoriesOfAnIntroduction(t *testing.T) {
	c, err := decodeCard([]byte(`{"directories":{"2":"a","4":""},"invites":true}`))
	require.NoError(t, err)
	require.Equal(t, map[process.ID]string{2: "a", 4: ""}, c.Directories)
	require.True(t, c.Invites)
}

func TestTheBackupOfAnIntroduction(t *testing.T) {
	c, err := decodeCard([]byte(`{"backup":"7/000000ab"}`))
	require.NoError(t, err)
	require.Equal(t, "7/000000ab", c.Backup)
}

func TestTheMarkOfAnIntroduction(t *testing.T) {
	c, err := decodeCard([]byte(`{"stable":9,"durable":{"incarnation":2,"segment":3,"end":400}}`))
	require.NoError(t, err)
	require.Equal(t, Mark{Incarnation: 2, Segment: 3, End: 400}, c.Durable)
}
