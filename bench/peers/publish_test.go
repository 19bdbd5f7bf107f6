package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
)

func TestPagesHaveThePublishedRun(t *testing.T) {
	for _, part := range parts() {
		pages, err := publishedPages("../..", part)
		require.NoError(t, err)
		require.NotEmpty(t, pages)
		for path, want := range pages {
			got, err := os.ReadFile(path)
			require.NoError(t, err)
			assert.Equal(t, want, string(got), "%s: run go run . publish --tables-only", path)
		}
	}
}

// Ratios are over the best rival, round by round, although the machine slows down. Paxon is no rival.
func TestHeadline(t *testing.T) {
	var r bench.Report
	r.Conditions.Commit = "abc"
	r.Conditions.Steal = 0.042
	add := func(load bench.Setting, system string, rates ...float64) {
		p := bench.Point{Setting: under(load, system)}
		for round := range 6 {
			rate := rates[round%len(rates)] / float64(round+1)
			p.Repetitions = append(p.Repetitions, bench.Repetition{Round: round + 1, PerSecond: rate})
		}
		r.Points = append(r.Points, p)
	}
	many := bench.Setting{Size: 128, Outstanding: 8192}
	add(many, oursByDefault, 4_200_000)
	add(many, ours, 16_800_000)
	add(many, "etcd", 100)
	add(many, "etcd-packed", 8_400_000)
	add(many, "etcd-keeping", 2_100_000)
	add(many, "hashicorp", 24)
	add(many, "dragonboat", 48)
	callers := bench.Setting{Size: 4096, Outstanding: 64, Callers: true}
	add(callers, oursByDefault, 2400)
	add(callers, ours, 1200, 4800)
	add(callers, "etcd", 2400)
	add(callers, "etcd-keeping", 600)
	worst := bench.Setting{Size: 128, Outstanding: 64}
	add(worst, oursByDefault, 2400)
	add(worst, ours, 2400)
	add(worst, "etcd", 2400)
	add(worst, "etcd-keeping", 4800)
	path := filepath.Join(t.TempDir(), "results")
	require.NoError(t, writePublished(path, r))
	r, err := readPublished(path)
	require.NoError(t, err)
	assert.Equal(t, `| in flight | Paxon, messages/s | ÷ etcd/raft | ÷ hashicorp/raft | ÷ dragonboat |
| --- | --: | --: | --: | --: |
| 8,192 | 1,220,000 | 2.00 | 175000.00 | 87500.00 |
| 64 | 700 | 0.50 | not run | not run |

Of the run's 3 loads, Paxon does worst beside etcd/raft with 64 in flight.
`, headline(r))
	assert.Contains(t, details(r), "other machines stole 4.2 % of the processor time")
	for _, row := range []string{
		"| 8,192 | 2.00 (2.00–2.00) ahead | 2.00 (2.00–2.00) ahead | 0.50 (0.50–0.50) behind, `etcd-packed`",
		"| 64 callers of 4 KiB | 4.00 (4.00–4.00) ahead | 1.00 (0.50–2.00) level | 1.00 (1.00–1.00) level",
	} {
		assert.Contains(t, details(r), row)
	}
	assert.Equal(t, "2.00 (2.00–2.00) undecided", verdict(bench.IntervalOf([]float64{2, 2, 2, 2, 2})))
}

func TestDamagedResultsAreRefused(t *testing.T) {
	path := filepath.Join(t.TempDir(), "results")
	for _, text := range []string{"", "{}", "{} {", `{"repetitions":6} {"messagesPerSecond":[1]}`} {
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		_, err := readPublished(path)
		assert.ErrorContains(t, err, "expected the file as the command publish writes it", text)
	}
}
