package page

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"strings"
)

const sourceVariable = "PAXON_SOURCE"

// Source returns the absolute path of the source of Paxon's module. It takes the first of these that has it:
//
//  1. $PAXON_SOURCE, which must be right if it is set
//  2. the module of the working directory, or its requirement
//  3. the directory that the program was built from, or the module that has the program's file
//  4. the module cache, for a released version; Go downloads that version if the cache lacks it
func Source(ctx context.Context) (dir string, err error) {
	if dir = os.Getenv(sourceVariable); dir != "" {
		if dir, err = filepath.Abs(dir); err != nil || isSource(dir) {
			return dir, err
		}
		return "", fmt.Errorf("%s is %s: expected the root of a clone of Paxon; correct or unset it",
			sourceVariable, dir)
	}
	for _, find := range []func(context.Context) (string, error){working, compiled, beside, cached} {
		dir, failed := find(ctx)
		if isSource(dir) {
			return dir, nil
		}
		if errors.Is(failed, exec.ErrNotFound) {
			err = failed
		}
	}
	switch {
	case ctx.Err() != nil:
		return "", ctx.Err()
	case err != nil:
		return "", fmt.Errorf("find the source of Paxon: %w", err)
	}
	return "", fmt.Errorf("found no source of the module %s: run the command in a clone of Paxon, "+
		"or set %s to the path of one", modulePath(), sourceVariable)
}

func isSource(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, standardFolder))
	return filepath.IsAbs(dir) && err == nil
}

// modulePath differs between a clone and a release.
func modulePath() string {
	return strings.TrimSuffix(reflect.TypeFor[Site]().PkgPath(), "/teach/page")
}

// required asks the module around a directory.
func required(ctx context.Context, dir string) (string, error) {
	return runGo(ctx, dir, nil, "list", "-m", "-f", "{{.Dir}}", modulePath())
}

func working(ctx context.Context) (string, error) { return required(ctx, ".") }

// compiled reads the path from the program. After -trimpath only a replace directive has it.
func compiled(context.Context) (string, error) {
	if _, file, _, _ := runtime.Caller(0); filepath.IsAbs(file) {
		return filepath.Join(filepath.Dir(file), "..", ".."), nil
	}
	return linked().Path, nil
}

func beside(ctx context.Context) (string, error) {
	program, err := os.Executable()
	if err != nil {
		return "", err
	}
	return required(ctx, filepath.Dir(program))
}

func cached(ctx context.Context) (string, error) {
	m := linked()
	if m.Sum == "" { // The program was built from a directory.
		return "", nil
	}
	out, err := runGo(ctx, os.TempDir(), []string{"GOWORK=off"},
		"mod", "download", "-json", m.Path+"@"+m.Version)
	var found struct{ Dir string }
	if err == nil {
		err = json.Unmarshal([]byte(out), &found)
	}
	return found.Dir, err
}

// linked is Paxon's module in this program, or its replacement.
func linked() debug.Module {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range append(info.Deps, &info.Main) {
			switch {
			case m.Path != modulePath():
			case m.Replace != nil:
				return *m.Replace
			default:
				return *m
			}
		}
	}
	return debug.Module{}
}
