package teachcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"paxon/command/internal/cli"
	"paxon/teach/page"
)

// engine returns an engine that knows the variants of the program. With seasons of its own, that is the
// program itself, built for the browser.
func (o *Options) engine(ctx context.Context) (page.Engine, error) {
	if o.Program.Catalog == nil {
		return page.Standard(ctx)
	}
	if _, err := exec.LookPath("go"); err != nil {
		return page.Engine{}, fmt.Errorf("build the seasons of %s for the browser: %w: "+
			"install Go from https://go.dev/dl, or use --out on a machine that has it", o.Program.Name, err)
	}
	main := thisProgram()
	dir, err := main.find(ctx, o.Source)
	if err != nil {
		return page.Engine{}, err
	}
	engine, err := page.Build(ctx, dir, main.path, main.flags...)
	if _, failed := errors.AsType[*exec.ExitError](err); failed {
		err = fmt.Errorf("%w\nThe program and its imports must build with GOOS=js GOARCH=wasm. "+
			"Move other code into files that begin with //go:build !js", err)
	}
	return engine, err
}

// mainPackage is the main package of this program.
type mainPackage struct {
	path  string   // As go build takes it.
	flags []string // Its build tags.
	dirs  []string // Its module may be around one of these.
}

func thisProgram() mainPackage {
	m := mainPackage{path: "."} // After "go build main.go" the package has no import path.
	if file := mainFile(); filepath.IsAbs(file) {
		m.dirs = []string{filepath.Dir(file)}
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return m
	}
	for _, s := range info.Settings {
		if s.Key == "-tags" {
			m.flags = []string{"-tags=" + s.Value}
		}
	}
	if info.Path != "command-line-arguments" {
		program, _ := os.Executable() // If it is unknown, its directory is ".".
		m.path, m.dirs = info.Path, append(m.dirs, ".", filepath.Dir(program))
	}
	return m
}

// mainFile finds the source file of main.main on the stack. After -trimpath its name is relative.
func mainFile() string {
	stack := make([]uintptr, 64)
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack)])
	for {
		switch frame, more := frames.Next(); {
		case frame.Function == "main.main":
			return frame.File
		case !more:
			return ""
		}
	}
}

// find returns a directory in which Go knows the package. Source is the value of --source.
func (m mainPackage) find(ctx context.Context, source string) (string, error) {
	if source != "" {
		if err := m.knownIn(ctx, source); err != nil {
			return "", cmp.Or(ctx.Err(),
				cli.Usagef("--source %s: expected the main package of this program: %w", source, err))
		}
		return source, nil
	}
	for _, dir := range m.dirs {
		if m.knownIn(ctx, dir) == nil {
			return dir, nil
		}
	}
	return "", errors.New("found no source of this program, which the page needs for its seasons: " +
		"name the directory of the main package with --source")
}

func (m mainPackage) knownIn(ctx context.Context, dir string) error {
	list := exec.CommandContext(ctx, "go",
		slices.Concat([]string{"list", "-find", "-buildvcs=false"}, m.flags, []string{m.path})...)
	list.Dir = dir
	out, err := list.CombinedOutput()
	if err != nil && len(out) > 0 {
		return errors.New(strings.TrimSpace(string(out)))
	}
	return err
}
