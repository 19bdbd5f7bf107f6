package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"gonum.org/v1/plot/plotter"
)

// source is a range of time in a Prometheus.
type source struct {
	url, job      string
	end           time.Time
	last, scrapes time.Duration
}

// series is a line of a graph. It has a gap between each two runs. X is in seconds since the start.
type series struct {
	name string
	runs []plotter.XYs
}

// result is one series as Prometheus returns it. A value is a time, and a number as text.
type result struct {
	Metric map[string]string
	Values [][2]any
}

func (s source) seriesOf(p panel) (all []series, err error) {
	for _, target := range p.Targets {
		results, err := s.query(target.Expr)
		if err != nil {
			return nil, err
		}
		for _, r := range results {
			name := target.LegendFormat
			for label, value := range r.Metric {
				name = strings.ReplaceAll(name, "{{"+label+"}}", value)
			}
			if runs := s.runs(r); len(runs) > 0 {
				all = append(all, series{name, runs})
			}
		}
	}
	return all, nil
}

// query gives the variables the values that Grafana would: a rate covers four scrapes.
func (s source) query(expr string) ([]result, error) {
	rate := fmt.Sprint(4*s.scrapes.Milliseconds(), "ms")
	response, err := http.PostForm(s.url+"/api/v1/query_range", url.Values{
		"query": {strings.NewReplacer("$job", s.job, "$__rate_interval", rate).Replace(expr)},
		"start": {fmt.Sprint(s.end.Add(-s.last).Unix())}, "end": {fmt.Sprint(s.end.Unix())},
		"step": {fmt.Sprint(s.scrapes.Seconds())},
	})
	if err != nil {
		return nil, err
	}
	defer response.Body.Close() //nolint:errcheck // It was only read.
	var answer struct {
		Error string
		Data  struct{ Result []result }
	}
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		return nil, fmt.Errorf("%s: %w: expected the answer of a Prometheus", s.url, err)
	}
	if answer.Error != "" {
		return nil, errors.New(answer.Error)
	}
	return answer.Data.Result, nil
}

// runs splits a series where samples are missing, or are no numbers.
func (s source) runs(r result) (runs []plotter.XYs) {
	before := math.Inf(-1)
	for _, v := range r.Values {
		at, _ := v[0].(float64)
		y, err := strconv.ParseFloat(fmt.Sprint(v[1]), 64)
		if err != nil || math.IsNaN(y) || math.IsInf(y, 0) {
			continue
		}
		if at-before > 1.5*s.scrapes.Seconds() {
			runs = append(runs, nil)
		}
		before = at
		runs[len(runs)-1] = append(runs[len(runs)-1],
			plotter.XY{X: at - float64(s.end.Add(-s.last).Unix()), Y: y})
	}
	return runs
}
