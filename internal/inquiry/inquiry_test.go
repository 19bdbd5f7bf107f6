package inquiry

import (
	"context"
	"encoding/json"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/wire"
)

// asking returns the desk of p1. Its peers p2, p3 and so on describe themselves by the functions.
func asking(t *testing.T, peers ...Describe) *Desk {
	t.Helper()
	desks := map[process.ID]*Desk{}
	var others []process.ID
	for i, describe := range append([]Describe{nil}, peers...) {
		self, d := process.ID(i+1), NewDesk()
		desks[self] = d
		if self > 1 {
			others = append(others, self)
		}
		d.DescribeBy(describe)
		d.Open(Host{
			Peers: func() []process.ID { return others },
			Send:  func(to process.ID, p Packet) { go desks[to].Receive(self, p) },
			Go:    func(f func(context.Context)) { go f(t.Context()) },
		})
	}
	return desks[1]
}

func saying(status any) Describe { return func(context.Context) (any, error) { return status, nil } }

func TestAPeerThatHangsCostsTheLongestWaitAndOnlyItsOwnAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hangs := func(ctx context.Context) (any, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		d, begun := asking(t, saying(2), hangs), time.Now()
		require.Equal(t, map[process.ID]json.RawMessage{2: []byte("2")}, d.Ask(t.Context(), time.Hour))
		require.Equal(t, MostWait, time.Since(begun))
		require.Empty(t, d.calls)
	})
}

func TestAnAnswerMayWaitOnAFullLink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		late := func(context.Context) (any, error) {
			<-time.After(5 * time.Second)
			return 2, nil
		}
		require.Len(t, asking(t, late).Ask(t.Context(), 8*time.Second), 1)
	})
}

func TestAQuestionDuringAnAnswerGetsANewOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var made atomic.Int64
		d := asking(t, func(context.Context) (any, error) {
			count := made.Add(1)
			<-time.After(100 * time.Millisecond)
			return count, nil
		})
		var all sync.WaitGroup
		for i, want := range []string{"1", "2", "2"} {
			all.Go(func() {
				<-time.After(time.Duration(i) * time.Millisecond)
				assert.Equal(t, want, string(d.Ask(t.Context(), time.Hour)[2]))
			})
		}
		all.Wait()
		require.EqualValues(t, 2, made.Load())
	})
}

func TestAllAnswersTogetherAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		peers := []Describe{saying(strings.Repeat("x", maxAnswer))}
		for range 10 {
			peers = append(peers, saying(strings.Repeat("x", maxAnswer-len(`""`))))
		}
		answers := asking(t, peers...).Ask(t.Context(), time.Hour)
		require.Len(t, answers, maxAnswers/maxAnswer)
		require.NotContains(t, answers, process.ID(2))
	})
}

func TestADeskThatIsNotOpenNeitherAsksNorAnswers(t *testing.T) {
	d := NewDesk()
	d.Receive(2, Packet{Number: 1})
	require.Empty(t, d.asked)
	require.Nil(t, d.Ask(t.Context(), time.Hour))
}

// FuzzPacket decodes any bytes with both libraries, and gives the result to a desk that waits for answers.
func FuzzPacket(f *testing.F) {
	var codecs []*wire.Codec
	for _, kind := range []wire.Kind{wire.Vmihailenco, wire.Hashicorp} {
		c, err := wire.New(kind, Packet{})
		require.NoError(f, err)
		codecs = append(codecs, c)
	}
	for _, p := range []Packet{{1, ""}, {1, `{"process": 2}`}, {0, "1"}, {1 << 63, `{"cut`}} {
		seed, err := codecs[0].Append(nil, p)
		require.NoError(f, err)
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, codec := range codecs {
			decoded, err := codec.Decode(data)
			p, is := decoded.(Packet)
			if err != nil || !is {
				continue
			}
			d := NewDesk()
			d.Open(Host{
				Peers: func() []process.ID { return []process.ID{2} },
				Send:  func(process.ID, Packet) {}, Go: func(func(context.Context)) {},
			})
			_, c := d.begin()
			d.Receive(2, p)
			d.Receive(2, p)
			_, err = json.Marshal(c.answers)
			require.NoError(t, err, "the API passes the answers on")
		}
	})
}
