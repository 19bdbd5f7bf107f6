//go:build !js

package shell

import (
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"
)

// echoTime is for how long further signals count as the first one. Programs such as timeout send theirs
// twice: to the command, and to its process group.
const echoTime = 250 * time.Millisecond

// exitOnCtrlC ends the program at the next Ctrl-C. It is for a command that was asked to stop, because that
// may be stuck in a read or in a part's loop. A further SIGTERM does nothing: a process of a cluster may get
// one from its supervisor and one from its parent, and must still stop in order.
func exitOnCtrlC() {
	<-time.After(echoTime)
	again := make(chan os.Signal, 1)
	signal.Notify(again, os.Interrupt)
	<-again
	os.Exit(StatusInterrupted) //nolint:revive // The command cannot return to main.
}

// StaysOnHangUp marks a command that handles SIGHUP itself.
const StaysOnHangUp = "stays on SIGHUP"

// heedHangUps makes a command stop on SIGHUP as on SIGTERM, because its terminal is closed. A process of a
// cluster reads its configuration again instead: systemd sends SIGHUP for a reload. If SIGHUP is ignored from
// the start, as by nohup, other commands go on ignoring it.
func heedHangUps(c *cobra.Command, _ []string) {
	if signal.Ignored(syscall.SIGHUP) || c.Annotations[StaysOnHangUp] != "" {
		return
	}
	// The command ends with the program, and so does the wait for the signal.
	ctx, _ := signal.NotifyContext(c.Context(), syscall.SIGHUP)
	c.SetContext(ctx)
}
