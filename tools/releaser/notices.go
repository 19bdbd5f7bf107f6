package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// noticesName is the file with the licences of the code and the fonts of others.
const noticesName = "NOTICES.txt"

var (
	// legalName matches the files that must go with a copy, and a folder of such files.
	legalName = regexp.MustCompile(
		`(?i)^(\w+[-_])?(licen[cs]es?|copying|copyright|notice|patents)([-_]\w+)?(\.(txt|md|rst|lib\w+))?$`)
	// knownLicence matches the licences that a notice satisfies: MIT, BSD, ISC, Apache, CC BY and FreeType's.
	knownLicence = regexp.MustCompile(strings.ReplaceAll(`(?i)Permission is hereby granted, free of charge|`+
		`Redistribution and use in source and binary forms|`+
		`Permission to use, copy, modify, and(/or)? distribute|Apache License,? Version 2\.0|`+
		`Creative Commons Attribution 4\.0|The FreeType Project LICENSE`, " ", `\s+`))
)

// freetypeCredit is the sentence that the FreeType License asks for.
const freetypeCredit = "Portions of this software are copyright © 2010 The FreeType Project " +
	"(www.freetype.org).\nAll rights reserved. Paxon uses them under the FreeType License, and not the GPL.\n"

// work is Go or a module, with the paths of its legal files.
type work struct {
	title, root string
	files       map[string]bool
}

// sources is a tree of Paxon, and how Go lists its packages for a platform.
type sources struct {
	dir        string
	toolchains toolchains
	variables  func(ctx context.Context, system, architecture string) ([]string, error)
}

func (r *release) sources() sources { return sources{r.tree, r.toolchains, r.goVariables} }

// makeNotices writes the notices of each platform's programs beside them.
func (r *release) makeNotices(ctx context.Context) error {
	for _, platform := range r.platforms {
		text, err := r.sources().notices(ctx, platform)
		if err != nil {
			return err
		}
		system, architecture, _ := strings.Cut(platform, "/")
		if err := os.WriteFile(r.notices(system, architecture), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// notices is the path of the notices of a platform's programs.
func (r *release) notices(system, architecture string) string {
	return r.program("paxon", system, architecture) + "." + noticesName
}

// printNotices prints those of a program that is built in the clone.
func (o order) printNotices(ctx context.Context, out io.Writer) error {
	all, err := findToolchains(ctx, o.source)
	if err != nil {
		return err
	}
	variables := func(_ context.Context, system, architecture string) ([]string, error) {
		return []string{"GOOS=" + system, "GOARCH=" + architecture, "CGO_ENABLED=0"}, nil
	}
	text, err := sources{o.source, all, variables}.notices(ctx, o.platforms...)
	if err == nil {
		_, err = io.WriteString(out, text)
	}
	return err
}

// notices covers the teaching page, and the programs for some platforms. Each program has the page in it.
func (s sources) notices(ctx context.Context, platforms ...string) (string, error) {
	works := map[string]*work{}
	for _, engine := range []string{"./teach/wasm/paxon", "./teach/wasm/chapters"} {
		if err := s.collect(ctx, works, "js/wasm", engine); err != nil {
			return "", err
		}
	}
	for _, platform := range platforms {
		for _, program := range programs() {
			if err := s.collect(ctx, works, platform, "./cmd/"+program); err != nil {
				return "", err
			}
		}
	}
	var text strings.Builder
	text.WriteString("This part of Paxon contains the following works of others, unchanged.\n" +
		"The source of a Go module is at https://pkg.go.dev/ followed by its path.\n")
	section := func(title, body string) {
		say(&text, "\n%s\n%s\n%[1]s\n%[3]s", strings.Repeat("=", 79), title, body)
	}
	for _, name := range slices.Sorted(maps.Keys(works)) {
		body, err := works[name].text()
		if err != nil {
			return "", err
		}
		section(works[name].title, body)
	}
	bundled, err := s.bundled()
	section("The libraries in the script of the teaching page", bundled)
	return text.String(), err
}

// collect adds the works that the program in a folder links. Go has the empty name.
func (s sources) collect(ctx context.Context, works map[string]*work, platform, folder string) error {
	system, architecture, _ := strings.Cut(platform, "/")
	variables, err := s.variables(ctx, system, architecture)
	if err != nil {
		return err
	}
	list, err := s.toolchains.of(filepath.Base(folder)).run(ctx, s.dir, variables,
		"list", "-buildvcs=false", "-deps", "-json=ImportPath,Dir,Root,Module", folder)
	if err != nil {
		return err
	}
	for packages := json.NewDecoder(strings.NewReader(list)); packages.More(); {
		var p struct {
			ImportPath, Dir, Root string
			Module                *struct {
				Path, Version, Dir string
				Main               bool
			}
		}
		if err := packages.Decode(&p); err != nil {
			return err
		}
		name, w := "", &work{"Go, " + s.toolchains.main.version, p.Root, map[string]bool{}}
		if m := p.Module; m != nil && m.Main {
			continue
		} else if m != nil {
			name, w.title, w.root = m.Path, m.Path+" "+m.Version, m.Dir
		}
		if works[name] == nil {
			works[name] = w
		}
		if works[name].root != w.root {
			continue // It is a package of the earlier Go, whose licence is the same.
		}
		if err := works[name].add(p.Dir); err != nil {
			return err
		}
		if strings.HasPrefix(p.ImportPath, "golang.org/x/image/font/gofont/") { // The fonts' licence.
			works[name].files[filepath.Join("font", "gofont", "ttfs", "README")] = true
		}
	}
	return nil
}

// add finds the legal files in the folder of a package, and in those above it.
func (w *work) add(dir string) error {
	dir, err := filepath.Rel(w.root, dir)
	for ; err == nil; dir = filepath.Dir(dir) {
		if err = w.addFolder(dir, legalName.MatchString); dir == "." {
			break
		}
	}
	return err
}

func (w *work) addFolder(dir string, takes func(name string) bool) error {
	entries, err := os.ReadDir(filepath.Join(w.root, dir))
	for _, e := range entries {
		switch name := filepath.Join(dir, e.Name()); {
		case err != nil || !takes(e.Name()):
		case !e.IsDir():
			w.files[name] = true
		case strings.EqualFold(e.Name(), "licenses"):
			err = w.addFolder(name, func(string) bool { return true })
		}
	}
	return err
}

// text has each legal file. One at the top of the work must be a known licence.
func (w *work) text() (string, error) {
	var text strings.Builder
	if strings.HasPrefix(w.title, "github.com/golang/freetype ") {
		text.WriteString("\n" + freetypeCredit)
		delete(w.files, filepath.Join("licenses", "gpl.txt"))
	}
	known := false
	for _, name := range slices.Sorted(maps.Keys(w.files)) {
		data, err := os.ReadFile(filepath.Join(w.root, name))
		if err != nil {
			return "", err
		}
		atTop := slices.Contains([]string{".", "licenses"}, strings.ToLower(filepath.Dir(name)))
		known = known || atTop && knownLicence.Match(data)
		say(&text, "\n--- %s\n\n%s\n", filepath.ToSlash(name), strings.TrimRight(decoded(data), "\r\n"))
	}
	if !known && strings.HasPrefix(w.title, "Go, ") {
		return "", fmt.Errorf("%s has no file LICENSE: expected a Go from https://go.dev/dl", w.root)
	}
	if !known {
		return "", fmt.Errorf("%s has no known licence in %s: expected a file such as LICENSE with "+
			"MIT, BSD or Apache 2.0; do without the module, or read its terms and add them to knownLicence "+
			"in tools/releaser", w.title, w.root)
	}
	return text.String(), nil
}

// decoded takes a text for Latin-1 unless it is UTF-8.
func decoded(data []byte) string {
	if utf8.Valid(data) {
		return string(data)
	}
	text, _ := charmap.ISO8859_1.NewDecoder().Bytes(data) // Each byte is a letter of Latin-1.
	return string(text)
}

// bundled returns the legal comments of the page's script. They must name each of its packages.
func (s sources) bundled() (string, error) {
	script, err := os.ReadFile(filepath.Join(s.dir, "teach", "page", "dist", "page.js"))
	if err != nil {
		return "", err
	}
	var comments strings.Builder
	for _, comment := range regexp.MustCompile(`(?s)/\*!(.*?)\*/`).FindAllSubmatch(script, -1) {
		say(&comments, "\n%s\n", strings.TrimSpace(string(comment[1])))
	}
	text := comments.String()
	var lock struct{ Packages map[string]struct{ Dev bool } }
	data, err := os.ReadFile(filepath.Join(s.dir, "teach", "page", "package-lock.json"))
	if err == nil {
		err = json.Unmarshal(data, &lock)
	}
	for _, path := range slices.Sorted(maps.Keys(lock.Packages)) {
		name, installed := strings.CutPrefix(path, "node_modules/")
		if installed && !lock.Packages[path].Dev && !strings.Contains(text, "\n"+name+": ") {
			return "", fmt.Errorf("the teaching page bundles %s without a notice: expected a line "+
				"\"%[1]s: Copyright ...\" in teach/page/src/licences.ts, and a new bundle", name)
		}
	}
	return text, err
}
