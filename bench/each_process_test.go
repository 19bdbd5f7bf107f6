package bench

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// Here p2 is started again, and the load has a process of its own.
func TestCostsOfEachProcess(t *testing.T) {
	p1, load := &remote{nodes: []process.ID{1}}, &remote{}
	p2, p2Again := &remote{nodes: []process.ID{2}}, &remote{nodes: []process.ID{2}}
	m := measurement{
		before: map[*remote]reply{p1: {Used: usage{CPU: time.Second, Packets: 5, WireBytes: 100}}},
		lost:   map[*remote]usage{p2: {CPU: 2 * time.Second, Packets: 30, WireBytes: 500, Forces: 4}},
		after: map[*remote]reply{
			p1:      {Used: usage{CPU: 2 * time.Second, Packets: 15, WireBytes: 300, Forces: 10}},
			p2Again: {Used: usage{CPU: time.Second, Packets: 10, WireBytes: 200, Forces: 1}},
			load:    {Used: usage{CPU: 9 * time.Second}},
		},
	}
	r := Repetition{Messages: 10}
	m.account(&r, Setting{Fsync: true})
	require.Equal(t, []ProcessCosts{{1, 1e5, 1, 20, 1}, {2, 3e5, 4, 70, .5}}, r.EachProcess)
	require.InDelta(t, 20+70, r.WireBytes, 0)

	report := sampleReport()
	dir := t.TempDir()
	require.NoError(t, report.saveEachProcess(dir))
	require.NoFileExists(t, filepath.Join(dir, "processes.csv"), "an old journal has no such costs")
	require.NotContains(t, tableOf(t, report), "busiest process")

	report.Points[1].Repetitions[0].Detail = r.Detail
	require.Regexp(t, `p2 │ +300000 │ +4 │ +70 │ +0.5 │`, tableOf(t, report))
	var lines strings.Builder
	require.NoError(t, report.JSON(&lines))
	require.Contains(t, lines.String(), `"eachProcess":[{"process":1,"cpuSecondsPerMillion":100000,`)
	require.NoError(t, report.saveEachProcess(dir))
	values, err := os.ReadFile(filepath.Join(dir, "processes.csv"))
	require.NoError(t, err)
	require.Regexp(t, `^point,.*\n.*,1,p1,100000,1,20,1\n.*,1,p2,300000,4,70,0.5\n$`, string(values))
}
