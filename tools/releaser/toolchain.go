package main

import (
	"context"
	"fmt"
	"go/version"
	"path/filepath"
	"slices"
	"strings"
)

const (
	// migration is the program that reads Pebble's database, which no Go from tooNew on can compile.
	migration = "paxon-reindex"
	tooNew    = "go1.28"
	// earlierGo builds it if the user's Go cannot.
	earlierGo = "go1.27.5"
)

// toolchain is one Go. The builds run without the user's settings, and cannot fetch a Go. So they call the
// program in its root, and never the go command of the PATH, which may be another version.
type toolchain struct{ root, version string }

// toolchains are those of a release.
type toolchains struct{ main, migration toolchain }

// findToolchains asks which Go the user's settings select in a clone.
func findToolchains(ctx context.Context, clone string) (all toolchains, err error) {
	all.main, err = findToolchain(ctx, clone)
	all.migration = all.main
	if err == nil && version.Compare(version.Lang(all.main.version), tooNew) >= 0 {
		all.migration, err = findToolchain(ctx, clone, "GOTOOLCHAIN="+earlierGo)
	}
	return all, err
}

func findToolchain(ctx context.Context, dir string, variables ...string) (toolchain, error) {
	text, err := command(ctx, dir, variables, "go", "env", "GOROOT", "GOVERSION")
	if err != nil {
		return toolchain{}, err
	}
	root, name, isPair := strings.Cut(strings.TrimSpace(text), "\n")
	if !isPair {
		return toolchain{}, fmt.Errorf("go env gives %q: expected a GOROOT and a GOVERSION", text)
	}
	return toolchain{root, name}, nil
}

// of returns the toolchain that builds a program.
func (all toolchains) of(program string) toolchain {
	if program == migration {
		return all.migration
	}
	return all.main
}

// run is command for the go command of a toolchain.
func (t toolchain) run(ctx context.Context, dir string, variables []string, args ...string) (string, error) {
	variables = slices.Concat(variables, []string{"GOTOOLCHAIN=local", "GOROOT=" + t.root})
	return command(ctx, dir, variables, filepath.Join(t.root, "bin", "go"), args...)
}
