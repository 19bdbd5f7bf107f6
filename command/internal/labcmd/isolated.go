package labcmd

import (
	"paxon/command/internal/cli"
	"paxon/teach/labs"
)

// checkIsolated refuses to run a student's code for a teacher, until the teacher says that it can harm
// nothing here. An answer to lab 6 or to a story is a link, and no code. The error is a *cli.UsageError.
func checkIsolated(l labs.Lab, isolated bool) error {
	if isolated || l.Link != "" {
		return nil
	}
	return cli.Usagef("no --isolated: a submission to lab %s is a program, which could read and change your "+
		"files: expected that flag, inside a container without a network: docs/labs.md has the command",
		l.Name())
}
