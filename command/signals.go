//go:build !js

package command

import (
	"os"
	"os/signal"
	"syscall"

	"github.com/sirupsen/logrus"
	"github.com/spf13/cobra"
)

// staysOnHangUp marks a command that ignores SIGHUP.
const staysOnHangUp = "stays on SIGHUP"

// heedHangUps makes a command stop on SIGHUP as on SIGTERM, because its terminal is closed. A process of a
// cluster ignores SIGHUP instead: systemd sends it for a reload, and log rotation sends it too. If SIGHUP
// is ignored from the start, as by nohup, it stays ignored.
func heedHangUps(c *cobra.Command, _ []string) {
	if signal.Ignored(syscall.SIGHUP) {
		return
	}
	if c.Annotations[staysOnHangUp] == "" {
		// The command ends with the program, and so does the wait for the signal.
		ctx, _ := signal.NotifyContext(c.Context(), syscall.SIGHUP)
		c.SetContext(ctx)
		return
	}
	hangUps := make(chan os.Signal, 1)
	signal.Notify(hangUps, syscall.SIGHUP)
	go func() { // Until the program exits.
		for range hangUps {
			logrus.Info("SIGHUP is ignored: to read the configuration again, restart the process")
		}
	}()
}
