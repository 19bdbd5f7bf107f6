package node

import (
	"errors"
	"strings"
)

// Command is a program and its arguments. In a configuration it is a list of them, or one text that
// /bin/sh runs.
type Command []string

// UnmarshalYAML reads a text or a list of texts.
func (c *Command) UnmarshalYAML(unmarshal func(any) error) error {
	var line string
	switch {
	case unmarshal(&line) == nil:
		if *c = nil; strings.TrimSpace(line) != "" {
			*c = Command{"/bin/sh", "-c", line}
		}
	case unmarshal((*[]string)(c)) != nil, len(*c) > 0 && (*c)[0] == "":
		return errors.New("a line for /bin/sh, or a list of a program and its arguments; " +
			"put text with $ or ~ in single quotes")
	}
	return nil
}
