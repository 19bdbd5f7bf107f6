package service

import (
	"flag"
	"fmt"
	"io"

	"paxon/examples/internal/restore"
	"paxon/node"
)

const usage = "expected one file, such as node1.yaml, or: -restore BACKUP node1.yaml"

// Arguments are what a command line asks for.
type Arguments struct {
	Config node.Config
	Backup string // The file of -restore. Without one, the process runs.
}

// Parse reads the arguments of the program, and the configuration that they name.
func Parse(args []string) (a Arguments, err error) {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	restore.Flag(flags, &a.Backup)
	if err := flags.Parse(args); err != nil {
		return a, fmt.Errorf("%w: %s", err, usage)
	}
	if flags.NArg() != 1 {
		return a, fmt.Errorf("%d arguments: %s", flags.NArg(), usage)
	}
	file := flags.Arg(0)
	a.Config, err = node.ReadConfig(file)
	if err == nil && a.Config.API == "" {
		err = &node.ConfigError{File: file, Key: "api", Came: "missing", Expected: "host:port"}
	}
	if err == nil && a.Backup == "" {
		err = a.Config.CheckExposure()
	}
	return a, err
}
