package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"paxon/bench"
	"paxon/internal/tooling/output"
)

// publishedFile has the run of README and docs/benchmarks.md. Its path begins at the root of a clone.
const publishedFile = "docs/benchmarks/published.ndjson"

// publishedSettings are the points of that run. The slower libraries take only the loads of README.
func publishedSettings() (all []bench.Setting) {
	for _, load := range []bench.Setting{
		{Size: 128, Outstanding: 1},
		{Size: 128, Outstanding: 64},
		{Size: 128, Outstanding: 1024},
		{Size: 128, Outstanding: 8192},
		{Size: 4096, Outstanding: 64},
		{Size: 128, Outstanding: 64, Callers: true},
		{Size: 128, Outstanding: 512, Callers: true},
	} {
		systems := []string{oursByDefault, ours, "etcd", "etcd-packed"}
		if load.Outstanding == 1 {
			systems = systems[:3] // There is nothing to pack.
		}
		systems = append(systems, "etcd-keeping")
		if slices.Contains([]int{1, 512, 8192}, load.Outstanding) {
			systems = append(systems, "etcd-ready", "hashicorp", "dragonboat")
		}
		load.Processes, load.Fsync = members, true
		for _, system := range systems {
			all = append(all, under(load, system))
		}
	}
	return all
}

func newPublishCommand() *cobra.Command {
	config := bench.Config{Settings: publishedSettings()}
	var root string
	var again bool
	var only []string
	c := &cobra.Command{
		Use:   "publish",
		Short: "Measure the tables and pictures of README.md and the manual",
		Long: `Measure the rates, the seasons and the faults. A finished part replaces its raw results
and its picture in docs/benchmarks, and its tables in README.md and the manual. Nothing else should run
on the machine. The seasons and the faults take half of --repeat, and a fifth of --warm-up.

After Ctrl-C or a failure, the rates are written if each point has a result. Another part is written
only if it is complete.`,
		Example: "  go run -buildvcs=true . publish\n  go run . publish --tables-only",
		Args:    noArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			if _, err := os.Stat(filepath.Join(root, filepath.Dir(publishedFile))); err != nil {
				return &usageError{fmt.Errorf("--clone %s: %w: expected a clone of Paxon", root, err)}
			}
			if err := cmp.Or(config.Check(), checkParts(only)); err != nil {
				return &usageError{fmt.Errorf("--%w", err)}
			}
			measuring := []string{"duration", "warm-up", "repeat", "dir"}
			if again && slices.ContainsFunc(measuring, c.Flags().Changed) {
				return &usageError{errors.New("--tables-only measures nothing: expected --clone or --only")}
			}
			if !again && bench.HostOf(config.Dir).Commit == "unknown" {
				return &usageError{errors.New("this build has no commit: expected -buildvcs=true in a clone")}
			}
			var err error
			for _, part := range only {
				if again {
					err = errors.Join(err, writePages(root, part))
				} else if c.Context().Err() == nil {
					err = errors.Join(err, publishPart(c, config, root, part))
				}
			}
			return cmp.Or(err, c.Context().Err())
		},
	}
	addTimeFlags(c, &config)
	c.Flags().StringVar(&root, "clone", "../..", "`DIR` of the clone whose files are replaced")
	c.Flags().StringSliceVar(&only, "only", parts(), "the `PARTS` to publish")
	c.Flags().BoolVar(&again, "tables-only", false, "make the tables from the file, and measure nothing")
	return c
}

// row is a line of publishedFile, after a first one with the bench.Conditions. It keeps a few figures of a
// point, with a value for each round.
type row struct {
	bench.Setting
	Rounds    []int     `json:"rounds"` // Those with a result.
	PerSecond []float32 `json:"messagesPerSecond"`
	P50       []float32 `json:"latencyP50Seconds"`
	P99       []float32 `json:"latencyP99Seconds"`
	CPU       []float32 `json:"cpuSecondsPerMillion"`
	// These are medians of bench.Limits.
	Forced    float32 `json:"forcedWriteSeconds"`
	RoundTrip float32 `json:"roundTripSeconds"`
	Limit     float32 `json:"messagesPerSecondForcedByMajority"`
}

// publish measures, and replaces publishedFile and the tables if every point has a result.
func publish(c *cobra.Command, config bench.Config, root string) error {
	report, err := measureAll(c, config)
	if len(report.Points) < len(config.Settings) {
		return err
	}
	return errors.Join(err, writePublished(filepath.Join(root, publishedFile), report),
		writePages(root, ratesPart))
}

func writePages(root, part string) error {
	pages, err := publishedPages(root, part)
	for path, text := range pages {
		err = errors.Join(err, output.WriteBytes(path, output.Public, []byte(text)))
	}
	return err
}

func writePublished(path string, report bench.Report) error {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	err := encoder.Encode(report.Conditions)
	for _, p := range report.Points {
		r := row{
			Setting: p.Setting, Limit: float32(p.Limits.Rate.Median),
			Forced: float32(p.Limits.ForcedWrite.Median), RoundTrip: float32(p.Limits.RoundTrip.Median),
		}
		for _, one := range p.Repetitions {
			r.PerSecond, r.CPU = append(r.PerSecond, float32(one.PerSecond)), append(r.CPU, float32(one.CPU))
			r.Rounds = append(r.Rounds, one.Round)
			r.P50, r.P99 = append(r.P50, float32(one.P50)), append(r.P99, float32(one.P99))
		}
		err = errors.Join(err, encoder.Encode(r))
	}
	if err != nil {
		return err
	}
	return output.WriteBytes(path, output.Public, text.Bytes())
}

// readPublished returns the report with the figures that publishedFile keeps.
func readPublished(path string) (report bench.Report, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return report, err
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	for err = decoder.Decode(&report.Conditions); err == nil && decoder.More(); {
		var r row
		err = decoder.Decode(&r)
		p := bench.Point{Setting: r.Setting}
		p.Limits.ForcedWrite.Median, p.Limits.RoundTrip.Median = float64(r.Forced), float64(r.RoundTrip)
		p.Limits.Rate.Median = float64(r.Limit)
		for i := range min(len(r.Rounds), len(r.PerSecond), len(r.P50), len(r.P99), len(r.CPU)) {
			p.Repetitions = append(p.Repetitions, bench.Repetition{
				PerSecond: float64(r.PerSecond[i]), P50: float64(r.P50[i]), P99: float64(r.P99[i]),
				CPU: float64(r.CPU[i]), Round: r.Rounds[i],
			})
		}
		if err == nil && len(p.Repetitions) != max(1, len(r.Rounds)) {
			err = fmt.Errorf("%v lacks figures", p.Setting)
		}
		report.Points = append(report.Points, p)
	}
	if err == nil && len(report.Points) == 0 {
		err = errors.New("it has no points")
	}
	if err != nil {
		return report, fmt.Errorf("%s: %w: expected the file as the command publish writes it", path, err)
	}
	return report, nil
}
