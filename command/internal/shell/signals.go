//go:build !js

package shell

import (
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"
)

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
