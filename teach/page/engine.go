package page

import (
	"bytes"
	"compress/gzip"
	"context"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"paxon/internal/tooling/child"
)

// Engine is a WebAssembly program that calls wasm.Serve.
type Engine struct {
	Wasm []byte
	Exec []byte // The file wasm_exec.js of the Go that built it.
	// Chapters is a smaller program of the same Go, which runs only the chapters. Without it, Wasm runs them.
	Chapters []byte

	notices []byte // The licences of what the engine and the front end contain.
}

// The programs of the standard engine, below the root of the module.
const (
	standardFolder = "teach/wasm/paxon"
	chaptersFolder = "teach/wasm/chapters"
)

//go:embed released
var released embed.FS

// Standard returns the engine with the compositions of the paper. A release has it built in. Any other
// program builds it from Source.
func Standard(ctx context.Context) (Engine, error) {
	if e, err := builtIn(released); !errors.Is(err, fs.ErrNotExist) {
		return e, err
	}
	dir, err := Source(ctx)
	if err != nil {
		return Engine{}, err
	}
	e, err := Build(ctx, dir, "./"+standardFolder)
	if err != nil {
		return Engine{}, err
	}
	small, err := Build(ctx, dir, "./"+chaptersFolder)
	e.Chapters = small.Wasm
	return e, err
}

// builtIn reads the engine of a release.
func builtIn(files fs.FS) (e Engine, err error) {
	if e.Wasm, err = unpack(files, wasmFile); err == nil {
		e.Chapters, err = unpack(files, chaptersFile)
	}
	if err == nil {
		e.Exec, err = fs.ReadFile(files, "released/wasm_exec.js")
	}
	if err == nil {
		e.notices, err = fs.ReadFile(files, "released/"+noticesFile)
	}
	return e, err
}

func unpack(files fs.FS, program string) ([]byte, error) {
	packed, err := fs.ReadFile(files, "released/"+program+".gz")
	if err != nil {
		return nil, err
	}
	wasm, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(wasm)
}

// Build builds the main package pkg for the browser. It runs go build in dir, with any further flags.
// If go build fails, the error has its output and wraps an *exec.ExitError.
func Build(ctx context.Context, dir, pkg string, flags ...string) (e Engine, err error) {
	work, err := os.MkdirTemp("", "paxon-engine-")
	if err != nil {
		return e, err
	}
	defer os.RemoveAll(work) //nolint:errcheck // A temporary file that stays does not harm the engine.
	if work, err = filepath.Abs(work); err != nil {
		return e, err
	}
	wasm := filepath.Join(work, wasmFile)
	build := []string{
		"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", wasm,
		"-gcflags=all=-l", "-gcflags=runtime=", // Without inlining, the download is 8 % smaller.
	}
	variables := []string{"GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GOTMPDIR=" + work}
	if _, err := runGo(ctx, dir, variables, slices.Concat(build, flags, []string{pkg})...); err != nil {
		return e, fmt.Errorf("build %s for the browser: %w", pkg, err)
	}
	if e.Wasm, err = os.ReadFile(wasm); err != nil {
		return e, err
	}
	if !bytes.HasPrefix(e.Wasm, []byte("\x00asm")) {
		return Engine{}, fmt.Errorf("package %s in %s is a library: expected a package main", pkg, dir)
	}
	root, err := runGo(ctx, dir, nil, "env", "GOROOT") // The module in dir chooses the toolchain.
	if err != nil {
		return Engine{}, err
	}
	if e.Exec, err = os.ReadFile(filepath.Join(root, "lib", "wasm", "wasm_exec.js")); err != nil {
		return Engine{}, fmt.Errorf("%w: expected a complete Go; %s", err, installGo)
	}
	list := []string{"list", "-deps", "-f", "{{with .Module}}{{.Path}} {{.Dir}}{{end}}"}
	modules, err := runGo(ctx, dir, variables, slices.Concat(list, flags, []string{pkg})...)
	if err != nil {
		return Engine{}, fmt.Errorf("list the modules of %s: %w", pkg, err)
	}
	e.notices = append(noticesOfGo(root), noticesOfModules(modules)...)
	return e, nil
}

// noticesOfModules has the licence of each module that has one. Each line names a module and its folder.
func noticesOfModules(lines string) (notices []byte) {
	modules := strings.Split(lines, "\n")
	slices.Sort(modules)
	for _, module := range slices.Compact(modules) {
		path, dir, _ := strings.Cut(module, " ")
		if dir == "" { // A vendored module has no folder.
			continue
		}
		files, _ := fs.Glob(os.DirFS(dir), "LICEN[CS]E*") // The pattern is valid.
		for _, file := range files {
			if licence, err := os.ReadFile(filepath.Join(dir, file)); err == nil {
				const notice = "\nThe engine contains parts of %s, which has this licence:\n\n%s"
				notices = fmt.Appendf(notices, notice, path, licence)
			}
		}
	}
	return notices
}

// noticesOfGo begin those of an engine that no release has built.
func noticesOfGo(root string) []byte {
	licence, err := os.ReadFile(filepath.Join(root, "LICENSE"))
	if err != nil { // Some distributions keep it elsewhere.
		licence = []byte("https://go.dev/LICENSE\n")
	}
	return fmt.Appendf(nil, "The file page.js ends with the licences of its libraries.\n"+
		"The engine contains parts of Go, which has this licence:\n\n%s", licence)
}

const installGo = "install Go from https://go.dev/dl"

// runGo runs the go command in a directory, with further variables, and returns its output.
func runGo(ctx context.Context, dir string, variables []string, args ...string) (string, error) {
	c := child.Command(ctx, dir, "go", args...)
	var problems bytes.Buffer
	c.Stderr = &problems
	c.Env = append(c.Environ(), variables...)
	out, err := c.Output()
	switch {
	case ctx.Err() != nil:
		return "", ctx.Err()
	case errors.Is(err, exec.ErrNotFound):
		return "", fmt.Errorf("%w: %s", err, installGo)
	case err != nil && problems.Len() > 0:
		return "", fmt.Errorf("%w\n%s", err, bytes.TrimSpace(problems.Bytes()))
	}
	return strings.TrimSpace(string(out)), err
}
