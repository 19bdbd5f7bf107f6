//go:build long

package command

import (
	"path/filepath"
	"regexp"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
)

func flagsOfSim(t *testing.T) flagged {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "found")
	simulated(t, "--steps", "9", "--out", dir)
	schedule := filepath.Join(dir, "schedule.json")
	require.FileExists(t, schedule)
	return flagged{
		command: func() *cobra.Command { return newSimCommand(cli.Program{}) },
		settings: []string{
			"--part=register", "--variant=broken/promise-lost --part=consensus", "--part=caspaxos", "",
			"--part=machine", "--variant=byzantine+fall", "--replay=" + schedule,
		},
		values: map[string]string{
			"aim": "all", "broadcasts": "5", "coverage": "true", "duration": "150ms", "edits": "1",
			"failover": "none", "faults": "loss", "joins": "true", "liars": "1", "lies": "none",
			"links": "uneven", "out": "folder", "part": "all", "processes": "5", "replay": schedule,
			"seed": "35", "seeds": "2", "steps": "9", "together": "0", "trace": "run.ndjson",
			"terms": "true", "variant": "paxos",
		},
		mild:    map[string]string{"steps": "900000"},
		efforts: []string{"--seed=5", "--seed=5 --seeds=12"},
		alone:   []string{"replay"},
		noise: regexp.MustCompile(`(?m)^\d+ runs of [^:]*|, [\d.]+m?s\b.*|^speed .*|` +
			`(│ +\d* ){3}│$|^[┌├└].*|  +`),
		idle: []idleFlag{
			{"out", "", "only a violation leaves a folder"},
			{"failover", "byzantine", "it has no failover, and the hunt gives the flag to every variant"},
			{"part", "byzantine", "all of its parts that run alone are tob"},
			{"broadcasts", "links=uneven", "these runs have their own load; printed replays have the flag"},
			{"together", "links=uneven", "likewise"},
			{"edits", "links=uneven", "the flag is a maximum, and these runs have one edit at most"},
		},
	}
}

func flagsOfExplore(t *testing.T) flagged {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "found")
	explored(t.Context(), t, "--variant", "broken/minority", "--out", dir)
	schedule := filepath.Join(dir, "schedule.txt")
	require.FileExists(t, schedule)
	return flagged{
		command: func() *cobra.Command { return newExploreCommand(cli.Program{}) },
		settings: []string{
			"--part=register", "--part=consensus --crashes=1 --recoveries=1", "--part=caspaxos",
			"--variant=raft --processes=2 --fixed-rand=true",
			"--variant=mencius --part=broadcast", "--part=broadcast --edit=window=2", "--variant=multi",
			"--variant=byzantine+fall", "--part=machine", "--schedule=" + schedule,
		},
		values: map[string]string{
			"as-printed": "true", "beats": "1", "broadcasts": "2,1", "changes": "set;read;look",
			"crashes": "3", "edit": "members=12", "elections": "2,1", "fixed-rand": "true", "handed": "2",
			"instances": "3", "liar": "2", "machine": "durable", "max-depth": "1", "max-memory": "1",
			"max-states": "2", "members": "1", "out": "folder", "part": "register", "processes": "5",
			"property": "CA", "proposers": "3", "quorums": "1,3", "reads": "1", "recoveries": "2",
			"rounds": "2", "scene": "save", "schedule": schedule, "suspicions": "2", "table": "true",
			"timers": "true", "together": "2", "trace": "run.ndjson", "twins": "true", "variant": "winter",
			"views": "1,5", "waits": "1", "window": "2", "without": "self,symmetry", "workers": "2",
		},
		mild: map[string]string{"max-depth": "99", "max-memory": "0", "max-states": "400"},
		efforts: []string{
			"--workers=1 --max-states=20", "--workers=1 --max-states=400", "--workers=1 --max-states=3000",
		},
		alone:   []string{"schedule", "table"},
		endless: "table",
		noise:   regexp.MustCompile(`(?m)^(--part|  ).*\n|local states;.*`),
		idle: []idleFlag{
			{"out", "", "only a violation leaves a folder"},
			{"workers", "", "they change only the time"},
			{"twins", "", "its check finds nothing in these parts"},
			{"fixed-rand", "", "these parts draw no random numbers"},
			{"suspicions", "multi|register|consensus|raft|edit|machine", "these parts ask for none"},
			{"timers", "register|consensus|edit|multi", "these parts set none"},
			{"instances", "raft|edit", "the flag is a maximum, and these searches reach no third instance"},
			{"rounds", "mencius|edit", "the flag is a maximum, and one election needs one round"},
			{"rounds", "raft.*recoveries", "these searches end before a second round"},
			{"together", "(raft|multi).*(recoveries|timers)", "these searches end before a batch of two"},
			{"broadcasts", "together", "two messages in one call have the states of one message"},
			{"max-memory", "table", "the test interrupts the table"},
		},
	}
}

func flagsOfDraw(t *testing.T) flagged {
	t.Helper()
	trace := filepath.Join(t.TempDir(), "run.ndjson")
	status, _, problems := simulated(t, "--variant=paxos", "--faults=none", "--broadcasts=2", "--together=0",
		"--duration=100ms", "--trace", trace)
	require.Zero(t, status, problems)
	return flagged{
		command:  newDrawCommand,
		settings: []string{""},
		values: map[string]string{
			"brief": "true", "compact": "true", "from": "10ms", "height": "0", "instance": "1",
			"no-legend": "true", "out": "other.svg", "process": "1,2", "slides": "true", "title": "Title",
			"to": "60ms", "width": "500", "without": "heartbeats,acks,self,disk", "words": "lamport",
		},
		efforts: []string{trace + " --out=run.svg", trace + " --out=run.svg --width=300 --height=100"},
		noise:   regexp.MustCompile(`.*`),
		idle: []idleFlag{
			{"brief", "slides", "slides always have the short labels"},
			{"brief", "compact", "there are no labels"},
			{"no-legend", "slides", "slides never have a legend"},
		},
	}
}
