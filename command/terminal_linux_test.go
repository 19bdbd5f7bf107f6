package command

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"paxon/client/clienttest"
	"paxon/command/internal/cli"
)

const terminalColumns = 80

// onTerminal runs the program with a new pseudo terminal as its standard output, and returns what that shows.
func onTerminal(t *testing.T, args ...string) string {
	t.Helper()
	return shownBy(t, terminalColumns, func(terminal *os.File) error {
		c := exec.CommandContext(t.Context(), program, args...)
		c.Stdout = terminal
		return c.Run()
	})
}

// shownBy returns what a function writes to a new pseudo terminal.
func shownBy(t *testing.T, columns uint16, run func(terminal *os.File) error) string {
	t.Helper()
	outer, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	defer outer.Close()
	require.NoError(t, unix.IoctlSetPointerInt(int(outer.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetUint32(int(outer.Fd()), unix.TIOCGPTN)
	require.NoError(t, err)
	inner, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	size := unix.Winsize{Row: 24, Col: columns}
	require.NoError(t, unix.IoctlSetWinsize(int(inner.Fd()), unix.TIOCSWINSZ, &size))
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(run(inner), inner.Close()) }()
	shown, err := io.ReadAll(outer)
	require.NoError(t, <-ended)
	require.ErrorIs(t, err, unix.EIO, "the end of a terminal")
	return string(shown)
}

func TestAPayloadCommandsNoTerminal(t *testing.T) {
	cluster := clienttest.New()
	defer cluster.Close()
	to, payload := cluster.Start(1).URL(), "Zoë\x1b]0;title\a"
	require.Zero(t, paxon(t, "", "send", "--to", to, payload).status)
	require.Equal(t, "Zoë�]0;title�\r\n", onTerminal(t, "tail", "--no-follow", "--to", to))
	require.Equal(t, payload+"\n", paxon(t, "", "tail", "--no-follow", "--to", to).stdout)
	require.NotContains(t, paxon(t, "", "draw", payload).stderr, "\x1b", "an error quotes the name")
}

func TestTheReportOfAClusterFitsItsTerminal(t *testing.T) {
	shown := onTerminal(t, "cluster", "--out", t.TempDir(), "doc.go")
	report, _, _ := strings.Cut(shown, "sequences:")
	require.Regexp(t, `p3 +\d+ +[0-9a-f]{12}… `, report)
	for line := range strings.SplitSeq(report, "\r\n") {
		require.LessOrEqual(t, utf8.RuneCountInString(line), terminalColumns, report)
	}
}

func TestEachLineOfProgressFitsItsTerminal(t *testing.T) {
	for _, columns := range []uint16{40, terminalColumns} {
		for _, all := range []int64{-1, 10} {
			shown := shownBy(t, columns, func(terminal *os.File) error {
				bar := cli.NewBar(cli.Guard(terminal), all)
				bar.Describe("1234567 states, %s", strings.Repeat("and more, ", 9))
				bar.Turn()
				bar.Clear()
				return nil
			})
			require.Contains(t, shown, "1234567 states, ")
			for line := range strings.SplitSeq(shown, "\r") {
				require.Less(t, utf8.RuneCountInString(line), int(columns), line)
			}
		}
	}
}
