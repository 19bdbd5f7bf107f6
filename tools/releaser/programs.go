package main

import (
	"context"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// programs are the folders of cmd that a release ships.
func programs() []string { return []string{"paxon", migration} }

// makePrograms builds the programs for each platform, from the module as others get it. Go with the same
// version builds the same bytes anywhere:
//
//	CGO_ENABLED=0 go install -trimpath -ldflags="-s -w" MODULE/cmd/paxon@VERSION
func (r *release) makePrograms(ctx context.Context) error {
	for _, platform := range r.platforms {
		for _, program := range programs() {
			if err := r.makeProgram(ctx, program, platform); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *release) makeProgram(ctx context.Context, program, platform string) error {
	system, architecture, _ := strings.Cut(platform, "/")
	variables, err := r.goVariables(ctx, system, architecture)
	if err != nil {
		return err
	}
	_, err = r.toolchains.of(program).run(ctx, r.work, variables,
		"install", "-trimpath", "-ldflags=-s -w", r.module+"/cmd/"+program+"@"+r.version)
	if err != nil {
		return err
	}
	built := filepath.Join(r.goPath(), "bin", system+"_"+architecture, program)
	if platform == runtime.GOOS+"/"+runtime.GOARCH {
		built = filepath.Join(r.goPath(), "bin", program)
	}
	return os.Rename(built, r.program(program, system, architecture))
}

func (r *release) goPath() string { return filepath.Join(r.work, "go") }

// goVariables make Go build for a platform, without the user's settings and without the network.
func (r *release) goVariables(ctx context.Context, system, architecture string) ([]string, error) {
	cache, err := r.dependencies(ctx)
	path := r.goPath()
	return []string{
		"GOOS=" + system, "GOARCH=" + architecture, "CGO_ENABLED=0", "GOENV=off", "GOFLAGS=-modcacherw",
		"GOPATH=" + path, "GOMODCACHE=" + filepath.Join(path, "pkg", "mod"), "GOBIN=", "GOWORK=off",
		"GOPROXY=" + files(filepath.Join(r.dir, proxyName)) + "," + files(cache) + ",off", "GOSUMDB=off",
	}, err
}

// program is the path of a platform's program.
func (r *release) program(name, system, architecture string) string {
	return filepath.Join(r.dir, strings.Join([]string{name, r.version, system, architecture}, "_"))
}

// dependencies has all modules that the clone needs in Go's cache, where go.sum vouches for them, and gives
// a directory with them for GOPROXY. It calls the go command of the PATH, which may be a script that sets the
// cache or the proxy.
func (r *release) dependencies(ctx context.Context) (string, error) {
	if _, err := command(ctx, r.source, nil, "go", "mod", "download"); err != nil {
		return "", err
	}
	cache, err := command(ctx, r.source, nil, "go", "env", "GOMODCACHE")
	return filepath.Join(strings.TrimSpace(cache), "cache", "download"), err
}

// files is the URL of a directory.
func files(dir string) string {
	return (&url.URL{Scheme: "file", Path: filepath.ToSlash(dir)}).String()
}
