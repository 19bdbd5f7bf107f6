package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"
)

// order is a release that was asked for.
type order struct {
	source    string // A clone.
	module    string
	version   string
	out       string
	platforms []string // Such as linux/amd64.

	onlyNotices bool // They are printed, and no release is made.
}

// check says what is wrong with an order.
func (o order) check(ctx context.Context) error {
	if err := module.CheckPath(o.module); err != nil {
		return mistake("%v: expected a path that begins with a host name, such as example.com/you/paxon", err)
	}
	if semver.Canonical(o.version) != o.version || o.version == "" {
		return mistake("version %q: expected a semantic version, all of it, such as v0.1.0", o.version)
	}
	if module.IsPseudoVersion(o.version) {
		return mistake("version %q: Go takes it for a commit: expected one such as v0.1.0", o.version)
	}
	if err := checkMajor(o.module, o.version); err != nil {
		return err
	}
	if _, err := os.Lstat(o.out); !errors.Is(err, fs.ErrNotExist) {
		if err != nil {
			return err
		}
		return mistake("%s exists: expected a name for a directory that does not", o.out)
	}
	changes, err := git(ctx, o.source, "status", "--porcelain")
	if err != nil {
		return err
	}
	if changes != "" {
		first, _, _ := strings.Cut(changes, "\n") // Two letters say how the file has changed.
		return mistake("%s has changes that no commit has, such as %s: commit or remove them",
			o.source, first[3:])
	}
	return nil
}

// checkMajor demands that the path of a module ends in the major version from v2 on, and only then.
func checkMajor(path, version string) error {
	prefix, suffix, _ := module.SplitPathVersion(path)
	if module.CheckPathMajor(version, suffix) == nil {
		return nil
	}
	major := semver.Major(version)
	if slices.Contains([]string{"v0", "v1"}, major) {
		return mistake("version %s of %s: expected the path %s, without a version", version, path, prefix)
	}
	return mistake("version %s of %s: expected the path %s/%s", version, path, prefix, major)
}

// git carries out a command of git in a directory, and gives what it prints.
func git(ctx context.Context, dir string, args ...string) (string, error) {
	return command(ctx, dir, nil, "git", args...)
}

// command runs a program in a directory, with some variables beside its environment, and gives what it
// prints.
func command(
	ctx context.Context, dir string, variables []string, name string, args ...string,
) (string, error) {
	c := exec.CommandContext(ctx, name, args...)
	c.Dir, c.Env = dir, append(os.Environ(), variables...)
	out, err := c.Output()
	if failed, ok := errors.AsType[*exec.ExitError](err); ok {
		said := regexp.MustCompile(`(?m)^go: downloading .*\n`).ReplaceAll(failed.Stderr, nil)
		err = fmt.Errorf("%w: %s", err, bytes.TrimSpace(said))
	}
	if err != nil {
		return "", fmt.Errorf("%s %s: %w", filepath.Base(name), strings.Join(args, " "), err)
	}
	return string(out), nil
}
