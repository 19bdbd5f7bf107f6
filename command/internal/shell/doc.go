// Package shell is what the programs of the packages command and command/serve share: the root command, the
// program's name and seasons, mistakes in a command line, signals and exit statuses.
package shell
