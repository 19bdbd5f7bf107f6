//go:build !js

package command

import (
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"
)

// staysOnHangUp marks a command that handles SIGHUP itself.
const staysOnHangUp = "stays on SIGHUP"

// heedHangUps makes a command stop on SIGHUP as on SIGTERM, because its terminal is closed. A process of a
// cluster reads its configuration again instead: systemd sends SIGHUP for a reload. If SIGHUP is ignored from
// the start, as by nohup, other commands go on ignoring it.
func heedHangUps(c *cobra.Command, _ []string) {
	if signal.Ignored(syscall.SIGHUP) || c.Annotations[staysOnHangUp] != "" {
		return
	}
	// The command ends with the program, and so does the wait for the signal.
	ctx, _ := signal.NotifyContext(c.Context(), syscall.SIGHUP)
	c.SetContext(ctx)
}
