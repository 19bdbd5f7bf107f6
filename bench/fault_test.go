package bench

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/plot"
)

// TestWindows counts a gap in the window in which it ends.
func TestWindows(t *testing.T) {
	const ms = time.Millisecond
	tl := timeline{width: 10 * ms, plain: true}
	require.NoError(t, tl.add(1*ms, ms, 3))
	require.NoError(t, tl.add(9*ms, ms, 1))
	require.Equal(t, Window{Seconds: 0.02, Answers: 4, Gap: Gap{From: 0.001, Seconds: 0.008}}, tl.cut(20*ms))
	require.NoError(t, tl.add(35*ms, ms, 5))
	require.Equal(t, Window{Seconds: 0.02, Answers: 5, Gap: Gap{From: 0.009, Seconds: 0.026}}, tl.cut(40*ms))
	slices, _ := tl.finish(48 * ms)
	require.Empty(t, slices)
	require.Equal(t, []int64{4, 0, 0, 5}, tl.counts, "the last slice is not complete")
}

func TestTakeovers(t *testing.T) {
	counted := takeovers{self: 1}
	steps := []struct{ leader, want int }{{0, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, 1}, {2, 1}, {1, 2}}
	for i, step := range steps {
		counted.led(step.leader)
		require.EqualValues(t, step.want, counted.count.Load(), "step %d", i)
	}
}

func TestCheckFaults(t *testing.T) {
	for want, change := range map[string]func(*Config){
		`kill "melt": expected one of`:  func(c *Config) { c.Settings[0].Fault = "melt" },
		`kill "": expected one of`:      func(c *Config) { c.Settings = append(c.Settings, goodSetting()) },
		"at least 3 processes":          func(c *Config) { c.Settings[0].Processes = 2 },
		"all processes on this machine": func(c *Config) { c.Machines = []Machine{{Name: "a"}} },
		"no other crash":                func(c *Config) { c.Kill = &Kill{Who: AtLeader} },
		"busy -1":                       func(c *Config) { c.Busy = -1 },
		"a list of faults":              func(c *Config) { c.Busy, c.Settings[0].Fault = 1, "" },
		"which crash-stop lacks": func(c *Config) {
			c.Settings[0].Variant, c.Settings[0].Fsync = "crash-stop", false
		},
	} {
		c := goodConfig()
		c.Settings[0].Fault = Roll
		require.NoError(t, c.Check())
		change(&c)
		require.ErrorContains(t, c.Check(), want)
	}
}

// faultReport has two systems, whose gaps are 10, 20 and 60 ms times a factor, after 5 ms without a fault.
func faultReport() Report {
	r := Report{Conditions: Conditions{Repeat: 3, Others: &Others{RoundTrips: [][]float64{{0, 4}, {4, 0}}}}}
	for _, fault := range []Fault{NoFault, Limp} {
		for i, system := range []string{"", "other"} {
			s := goodSetting()
			s.Fault, s.System = fault, system
			var all []Repetition
			for changes, gap := range []float64{0.01, 0.02, 0.06} {
				all = append(all, Repetition{
					Detail: &Detail{Timeline: []Instant{{PerSecond: 100}, {From: 1, PerSecond: 50}}},
					Outage: &Outage{
						At: 1, Before: Window{Seconds: 1, Answers: 100, Gap: Gap{Seconds: 0.005}, Changes: 1},
						After: Window{
							Seconds: 1, Answers: 50, Gap: Gap{From: 1, Seconds: gap * float64(1+i)},
							Changes: changes,
						},
					},
				})
			}
			r.Points = append(r.Points, pointOf(s.withDefaults(nil), all, Limits{}, Bandwidths{}))
		}
	}
	return r
}

func TestFaultTable(t *testing.T) {
	var out strings.Builder
	require.NoError(t, faultReport().Table(&out))
	table := strings.Join(strings.Fields(strings.ReplaceAll(out.String(), "│", "")), " ")
	require.Contains(t, table, "no fault fall+spring 20.0 ms 60.0 ms 5.0 ms 4.0 12.0 100 6 in 6 s 5.0 15.0")
	require.Contains(t, table, "limp other 40.0 ms 120 ms 5.0 ms 8.0 24.0 100 0.50 1 (0 to 2) 10.0 30.0")
	require.NoError(t, faultReport().JSON(&out))
	require.Contains(t, out.String(), `"fault":"limp"`)
}

func TestTheTableOfARollOnFullLinksHasTheCatchUp(t *testing.T) {
	r := faultReport()
	r.Points = r.Points[2:]
	for i := range r.Points {
		p := &r.Points[i]
		p.Fault, p.Bandwidth = Roll, 20e6
		for k, repetition := range p.Repetitions {
			repetition.Outage.Returns = []Return{{Down: 1, CatchUp: 1}, {Down: 2, CatchUp: float64(5 + k)}}
		}
	}
	r.Points[1].Repetitions[0].Outage.Returns[1].Behind = true
	var out strings.Builder
	require.NoError(t, r.Table(&out))
	require.Regexp(t, `fall\+spring.* 6.0 s, after 2.0 s down`, out.String())
	require.Regexp(t, `other.* never in 1 of 3, after 2.0 s down`, out.String())
}

func TestFaultPicture(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, faultReport().Draw(dir, plot.Style{}))
	values, err := os.ReadFile(filepath.Join(dir, "faults.csv"))
	require.NoError(t, err)
	require.Contains(t, string(values), "limp,other,-1,0,1\nlimp,other,0,1,0.5\n")
	picture, err := os.ReadFile(filepath.Join(dir, "faults.svg"))
	require.NoError(t, err)
	require.Contains(t, string(picture), "rate × 0.50, 0 changes")
}

// A long run tunes the storage, except under the faults that restart processes.
func TestTunedAndRestartedClustersShareAColumn(t *testing.T) {
	r := faultReport()
	r.Points = []Point{r.Points[0], r.Points[0]}
	r.Points[0].Fault, r.Points[0].Storage = KillNow, TunedStorage
	r.Points[1].Fault, r.Points[1].Storage = Roll, DefaultStorage
	require.Equal(t, []string{"Paxon"}, r.faultSheet().Columns)
}

func TestAClusterThatNeverComesBack(t *testing.T) {
	r := faultReport()
	r.Points[2].Repetitions[0].Outage.After.Gap.Open = true
	var out strings.Builder
	require.NoError(t, r.Table(&out))
	require.Regexp(t, NeverBack+".* in 1 of 3", out.String())
	r.Points = r.Points[:3] // The other system lacks this fault.
	require.Equal(t, NeverBack, r.faultSheet().Rows[1].Panels[0].Note)
	require.NoError(t, r.faultSheet().Check())
}
