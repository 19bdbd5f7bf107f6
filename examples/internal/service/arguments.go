package service

import (
	"errors"
	"flag"
	"fmt"
	"io"

	"paxon/node"
	"paxon/node/secure"
)

const usage = "expected one file, such as node1.yaml"

// Arguments are what a command line asks for.
type Arguments struct {
	Config node.Config
	// TokenForAll says that the program's routes need the token too, and not only those of the operator.
	TokenForAll bool
}

// Parse reads the arguments of the program, and the configuration that they name.
func Parse(args []string) (a Arguments, err error) {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.BoolVar(&a.TokenForAll, "token-for-all", false, "")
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
	if err == nil {
		err = a.checkExposure()
	}
	return a, err
}

// checkExposure returns an error if other machines could use a route without a credential.
func (a Arguments) checkExposure() error {
	c := a.Config
	if err := c.CheckExposure(); err != nil {
		return err
	}
	if a.TokenForAll {
		if c.APITokenFile == "" && len(c.APITokens) == 0 {
			return errors.New("-token-for-all without a token: expected the key apiTokenFile")
		}
		return nil
	}
	c.APITLS, c.APITokens, c.APITokenFile = secure.Files{}, nil, ""
	if c.CheckExposure() != nil {
		return fmt.Errorf("api: only the operator's routes need a credential, so any machine that reaches "+
			"%s could use the others: expected -token-for-all, once all clients send the token; "+
			"or, if a firewall keeps strangers out, clients in trustedNetwork", c.API)
	}
	return nil
}
