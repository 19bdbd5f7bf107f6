//go:build long

package command

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

// flagged says how the flags of a command are tried.
type flagged struct {
	command func() *cobra.Command
	// settings are the command lines to which flags are added. Each flag is tried alone in each of them, and
	// beside another flag in the first that accepts both. So the quickest come first.
	settings []string
	// values has one for each flag, other than its default.
	values map[string]string
	// mild has other values for the flags that would hide all others when they stand beside them.
	mild map[string]string
	// efforts begin each command line. The next one is tried as long as a flag has changed nothing.
	efforts []string
	// alone has the flags that take no effort beside them.
	alone []string
	// endless is a flag whose command lines take minutes. They are interrupted at once.
	endless string
	// noise matches what is no effect of a flag: times, and words that only repeat the command line.
	noise *regexp.Regexp
	idle  []idleFlag
}

// idleFlag lets a flag change nothing, in the command lines that match a pattern.
type idleFlag struct{ flag, in, reason string }

// A flag that is given changes the output or is refused, beside each other flag. The flags come from the
// commands, so a new one fails here until it has a value in flags_table_long_test.go.
func TestEachFlagIsUsedOrRefused(t *testing.T) {
	commands := map[string]flagged{"sim": flagsOfSim(t), "explore": flagsOfExplore(t), "draw": flagsOfDraw(t)}
	for name, f := range commands {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			trial := flagTrial{
				flagged: f, t: t,
				outputs: map[string]string{}, accepted: map[string]bool{}, paired: map[[2]string]bool{},
			}
			trial.run()
		})
	}
}

// refusedLine is the output of a command line that is a mistake of usage.
const refusedLine = "refused"

type flagTrial struct {
	flagged
	t        *testing.T
	outputs  map[string]string  // By command line.
	accepted map[string]bool    // The flags that some command line could have.
	paired   map[[2]string]bool // A flag, and one beside which it was accepted.
	needed   []idleFlag
}

func (f *flagTrial) run() {
	var flags []string
	f.command().Flags().VisitAll(func(flag *pflag.Flag) {
		require.Contains(f.t, f.values, flag.Name, "a flag without a value to try")
		flags = append(flags, flag.Name)
	})
	require.Len(f.t, f.values, len(flags), "a value of a flag that is gone")
	for _, setting := range f.settings {
		require.NotEqual(f.t, refusedLine, f.output(f.efforts[0], setting), setting)
		f.tryAll(flags, setting)
	}
	for _, flag := range flags {
		inSetting := hasFlag(strings.Join(f.settings, " "), flag)
		assert.True(f.t, inSetting || f.accepted[flag], "no setting accepts --%s", flag)
	}
	for _, idle := range f.idle {
		assert.True(f.t, slices.Contains(f.needed, idle), "a reason that is not needed: %v", idle)
	}
}

// tryAll tries each flag in a setting, alone and beside each other flag that the setting accepts.
func (f *flagTrial) tryAll(flags []string, setting string) {
	open := slices.DeleteFunc(slices.Clone(flags), func(flag string) bool { return hasFlag(setting, flag) })
	for _, flag := range open {
		f.try(flag, setting)
	}
	for _, other := range open {
		line := setting + " --" + other + "=" + cmp.Or(f.mild[other], f.values[other])
		if f.output(f.efforts[0], line) == refusedLine {
			continue
		}
		for _, flag := range open {
			pair := [2]string{flag, other}
			if flag != other && !f.paired[pair] {
				f.paired[pair] = f.try(flag, line)
			}
		}
	}
}

func hasFlag(line, flag string) bool { return strings.Contains(line, "--"+flag+"=") }

// try compares the outputs of a command line with and without a flag.
func (f *flagTrial) try(flag, line string) (accepted bool) {
	with := line + " --" + flag + "=" + f.values[flag]
	idle, excused := f.excuse(flag, line)
	if excused && slices.Contains(f.needed, idle) {
		return false // Another setting may show its effect.
	}
	for _, effort := range f.efforts {
		output := f.output(effort, with)
		if output == refusedLine {
			return false
		}
		f.accepted[flag] = true
		if output != f.output(effort, line) {
			return true
		}
		if excused {
			f.needed = append(f.needed, idle)
			return false
		}
	}
	f.t.Errorf("--%s changes nothing in %q: use it, refuse it, or list it with its reason", flag, line)
	return true
}

func (f *flagTrial) excuse(flag, line string) (idle idleFlag, is bool) {
	for _, idle := range f.idle {
		if idle.flag == flag && regexp.MustCompile(idle.in).MatchString(line) {
			return idle, true
		}
	}
	return idleFlag{}, false
}

// output is the exit status of a command line, what it prints, and the files that it writes.
func (f *flagTrial) output(effort, line string) string {
	args := strings.Fields(line)
	slices.Sort(args)
	if !slices.ContainsFunc(f.alone, func(flag string) bool { return hasFlag(line, flag) }) {
		args = append(strings.Fields(effort), args...)
	}
	key := strings.Join(args, " ")
	if known, is := f.outputs[key]; is {
		return known
	}
	var printed, problems strings.Builder
	c := f.command()
	c.SilenceUsage, c.SilenceErrors = true, true
	c.SetOut(&printed)
	c.SetErr(&problems)
	ctx, interrupt := context.WithCancel(f.t.Context())
	defer interrupt()
	if hasFlag(line, f.endless) {
		interrupt()
	}
	status := shell.Run(ctx, c, args)
	f.outputs[key] = fmt.Sprint(status, f.noise.ReplaceAllString(printed.String(), ""), f.takeFiles())
	if status == shell.StatusUsage {
		f.outputs[key] = refusedLine
	}
	return f.outputs[key]
}

// takeFiles empties the working directory, and returns the names and checksums of its files.
func (f *flagTrial) takeFiles() (files []string) {
	entries, err := os.ReadDir(".")
	require.NoError(f.t, err)
	for _, entry := range entries {
		var content []byte
		if !entry.IsDir() { // The name of a violation's folder is enough.
			content, err = os.ReadFile(entry.Name())
			require.NoError(f.t, err)
		}
		files = append(files, fmt.Sprint(entry.Name(), crc32.ChecksumIEEE(content)))
		require.NoError(f.t, os.RemoveAll(entry.Name()))
	}
	return files
}
