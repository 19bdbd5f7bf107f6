package order

import (
	"context"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/internal/ids"
	"paxon/node/internal/digest"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// trio returns the checkers of three members. Their reports arrive at once, and stopped gets each verdict.
func trio(stopped map[process.ID]*DivergedError) map[process.ID]*Checker {
	all := map[process.ID]*Checker{}
	log := logrus.New()
	log.SetOutput(io.Discard)
	for _, self := range members {
		all[self] = New(Host{
			Self: self, Log: log, Stopped: context.Background(),
			Bounds:     func() (first, next register.Instance) { return 1, 1 },
			Keeps:      func(process.ID) bool { return true },
			Latest:     func() tob.Configuration { return tob.Configuration{Members: members} },
			Configured: func() (digest.Configured, bool) { return digest.Configured{}, false },
			Send:       func(to process.ID, m process.Message) { all[to].Hear(self, m.(digest.Report)) },
			Diverged:   func(e *DivergedError) { stopped[self] = e },
		})
	}
	return all
}

var members = []process.ID{1, 2, 3}

func TestOnlyTheProcessThatDiffersFromAMajorityStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stopped := map[process.ID]*DivergedError{}
		all := trio(stopped)
		for p, o := range all {
			o.Delivered(1, register.Value("same"))
			o.Delivered(2, fmt.Append(nil, p == 3))
		}
		for range 4 {
			for _, p := range members {
				for _, to := range ids.Without(members, []process.ID{p}) {
					all[p].Report(to)
				}
			}
			<-time.After(reportEvery)
		}
		want := &DivergedError{Process: 3, Majority: []process.ID{1, 2}, In: Interval{2, 2}}
		require.Equal(t, map[process.ID]*DivergedError{3: want}, stopped)
		same, differs, _ := all[1].With(2)
		require.Equal(t, []Interval{{1, 2}, {}}, []Interval{same, differs})
	})
}
