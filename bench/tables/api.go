package tables

import (
	"context"
	"fmt"
	"time"

	"paxon/bench"
)

const apiTable = "api"

// apiRow is a load, and the way in which it reaches the leader.
type apiRow struct {
	inFlight int
	route    route // Empty for the engine.
}

func (a apiRow) String() string {
	if a.route == "" {
		return fmt.Sprintf("%d in flight, node.SubmitAll", a.inFlight)
	}
	return fmt.Sprintf("%d in flight, POST /v1/%s", a.inFlight, string(a.route))
}

// apiRows has the engine first for each load. Each broadcast in flight takes a connection, so that route has
// only the light loads.
func apiRows() []apiRow {
	return []apiRow{
		{1, ""},
		{1, streamRoute},
		{1, broadcastRoute},
		{64, ""},
		{64, streamRoute},
		{64, broadcastRoute},
		{8192, ""},
		{8192, streamRoute},
	}
}

// api is the table of what the HTTP API costs. Each round measures all rows, so that a ratio is of neighbours
// in time.
func (r *runner) api(ctx context.Context, measure measurer) (Result, error) {
	t := Table{
		Name:    apiTable,
		Title:   fmt.Sprintf("broadcasts of %d bytes through the HTTP API of the leader", r.Size),
		Columns: []string{"broadcasts/s", "p50, ms", "p99, ms", "CPU s per million", "% of the engine"},
		Conditions: []string{
			r.real()[0],
			"three processes with the defaults and fsync; the share is of the engine in the same round",
			"with HTTP, each process also serves GET /v1/deliveries to one reader",
			"senders and readers use package client on loopback, inside the processes; their CPU is counted",
		},
	}
	rows := apiRows()
	for _, row := range rows {
		t.Rows = append(t.Rows, emptyRow(row.String(), t))
	}
	var engine bench.Repetition
	err := r.fill(t.Rows, r.Repeat, func(i, _ int) ([]float64, error) {
		row := rows[i]
		config := r.benchOf(clusterRow{processes: 3}, bench.AtLeader, row.inFlight)
		if row.route != "" {
			config.Settings[0].System = row.route.Name()
			// A route shows no instances, so it gets the time that the engine's first window took.
			config.WarmUp += time.Duration(engine.ExtraWarmUp * float64(time.Second))
		}
		m, err := measure(ctx, config, "")
		if row.route == "" {
			engine = m
		}
		return append(speedAndCost(m), 100*m.PerSecond/engine.PerSecond), err
	})
	return Result{Tables: []Table{t}}, err
}
