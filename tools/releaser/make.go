package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// commit is what a release is made from.
type commit struct {
	hash        string
	name, email string // Of the committer.
	date        time.Time
}

// release is one that is being made, in a directory that gets its name at the end.
type release struct {
	order
	commit     commit
	toolchains toolchains
	work       string // What is needed on the way.
	files      tree   // Of the release.
	tree       string // Where they are written.
	dir        string
}

// make makes a release, whole or not at all.
func (o order) make(ctx context.Context, log io.Writer) (err error) {
	o.out, err = filepath.Abs(o.out)
	if err != nil {
		return err
	}
	work, err := os.MkdirTemp(filepath.Dir(o.out), ".paxon-release-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	r := &release{order: o, work: work, tree: filepath.Join(work, "tree"), dir: filepath.Join(work, "out")}
	if r.commit, err = lastCommit(ctx, o.source); err != nil {
		return err
	}
	if r.toolchains, err = findToolchains(ctx, o.source); err != nil {
		return err
	}
	if r.files, err = r.generate(ctx); err != nil {
		return err
	}
	if err := r.files.write(r.tree); err != nil {
		return err
	}
	for _, step := range []struct {
		what string
		do   func(ctx context.Context) error
	}{
		{"the engine of the teaching page", r.makeEngine},
		{"the repository " + repositoryName, r.makeRepository},
		{"the module, as a proxy serves it", r.makeProxy},
		{"programs", r.makePrograms},
		{"the notices of the programs", r.makeNotices},
		{"Debian packages", r.makePackages},
		{sumsName, r.makeSums},
	} {
		say(log, "making %s\n", step.what)
		if err := step.do(ctx); err != nil {
			return fmt.Errorf("%s: %w", step.what, err)
		}
	}
	if err := os.Rename(r.dir, o.out); err != nil {
		return err
	}
	say(log, "%s is %s %s, of commit %s\n", o.out, o.module, o.version, r.commit.hash)
	if r.files.licence() == "" {
		say(log, "There is no file LICENSE: others may not use the release, "+
			"and pkg.go.dev shows no documentation of it.\n")
	}
	return nil
}

func lastCommit(ctx context.Context, repository string) (commit, error) {
	text, err := git(ctx, repository, "log", "-1", "--format=%H%n%cn%n%ce%n%cI")
	if err != nil {
		return commit{}, err
	}
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if len(lines) != 4 {
		return commit{}, fmt.Errorf("git log gives %q: expected a hash, a name, an address and a date", text)
	}
	date, err := time.Parse(time.RFC3339, lines[3])
	return commit{hash: lines[0], name: lines[1], email: lines[2], date: date}, err
}

// generate gives the files of the release: those of the commit, with the path and the version.
func (r *release) generate(ctx context.Context) (tree, error) {
	t, err := treeOf(ctx, r.source)
	if err != nil {
		return nil, err
	}
	if err := t.rename(r.module); err != nil {
		return nil, err
	}
	const name = "internal/build/released.go"
	f := t[name]
	constant := regexp.MustCompile(`(?m)^const released = ".*"$`)
	if !constant.MatchString(f.text) {
		return nil, fmt.Errorf(`%s has no line const released = "", which paxon --version reads`, name)
	}
	f.text = constant.ReplaceAllLiteralString(f.text,
		fmt.Sprintf("const released = %q", r.version+" (commit "+r.commit.hash+")"))
	t[name] = f
	return t, nil
}

// licence is the name of the licence, if there is one where Go's tools look for it.
func (t tree) licence() string {
	for _, name := range slices.Sorted(maps.Keys(t)) {
		if regexp.MustCompile(`(?i)^(licen[cs]e|copying)(\.\w+)?$`).MatchString(name) {
			return name
		}
	}
	return ""
}
