package laws

import (
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
)

// The folders that group the internal packages which no server links.
const (
	toolingFolder   = "internal/tooling"
	killboardFolder = "internal/killboard"
	harnessFolder   = "internal/harness"
)

// stack has the folders of the parts, from the lowest to the highest.
var stack = []string{
	"process", "quorum", "retransmit", "omega", "register", "leader", "consensus", "tob", "seasons",
	"caspaxos",
}

// servers are the packages that a deployed program imports.
var servers = []string{"node", "node/api", "machine", "client", "kv/host"}

// dependency is an import of a package of Paxon, in a file that is no test.
type dependency struct {
	file     source
	pos      token.Pos
	from, to string // Folders.
}

// Layout finds the imports that cross a border between the folders of a module.
func Layout(tree fs.FS) ([]Finding, error) {
	sources, err := read(tree)
	if err != nil {
		return nil, err
	}
	all := dependencies(sources)
	served := linked(all, servers)
	var found []Finding
	for _, d := range all {
		if rule := d.breach(served[d.from]); rule != "" {
			found = append(found, d.file.finding(d.pos, "%s imports %s, but %s", d.from, d.to, rule))
		}
	}
	return found, nil
}

func dependencies(sources []source) (all []dependency) {
	for _, s := range sources {
		if s.isTest() {
			continue
		}
		for _, imported := range s.syntax.Imports {
			name, _ := strconv.Unquote(imported.Path.Value) // The parser has checked it.
			if to, isOurs := strings.CutPrefix(name, "paxon/"); isOurs {
				all = append(all, dependency{s, imported.Pos(), path.Dir(s.name), to})
			}
		}
	}
	return all
}

// linked returns some packages, and all that they import directly or not.
func linked(all []dependency, roots []string) map[string]bool {
	reached := map[string]bool{}
	var visit func(folder string)
	visit = func(folder string) {
		reached[folder] = true
		for _, d := range all {
			if d.from == folder && !reached[d.to] {
				visit(d.to)
			}
		}
	}
	for _, root := range roots {
		visit(root)
	}
	return reached
}

// breach returns the rule that the import breaks, or "". The importer is served if a server links it.
func (d dependency) breach(served bool) string {
	isProgram := d.file.syntax.Name.Name == "main"
	switch {
	case level(d.from) >= 0 && !isSuite(d.from) && !d.pointsDown():
		return "a part imports only the parts below it, and the helpers directly in internal (YP)"
	case served && within(d.to, toolingFolder, killboardFolder, harnessFolder):
		return "a server links it, and so it may import no tooling, wrong part or harness (YS)"
	case within(d.to, toolingFolder) && !mayUseTooling(d.from):
		return "tooling is for commands, checkers, benchmarks and teaching (YT)"
	case within(d.to, killboardFolder) && !mayUseWrongParts(d.from):
		return "what is wrong on purpose is for commands, checkers and teaching (YK)"
	case within(d.to, harnessFolder) && !within(d.from, harnessFolder):
		return "a harness is for tests and CI (YH)"
	case within(d.to, "command") && !isProgram && !within(d.from, "command", "examples"):
		return "the commands are for programs, examples and tests (YH)"
	}
	return ""
}

// pointsDown reports whether a part imports a part that is not above it, or a helper.
func (d dependency) pointsDown() bool {
	if level(d.to) >= 0 {
		return level(d.to) <= level(d.from) && !isSuite(d.to)
	}
	return path.Dir(d.to) == "internal" && d.to != killboardFolder
}

// level is the place of a package in the stack. It is -1 outside the stack.
func level(folder string) int {
	return slices.IndexFunc(stack, func(part string) bool { return within(folder, part) })
}

// within reports whether a folder is one of some roots, or lies below one.
func within(folder string, roots ...string) bool {
	return slices.ContainsFunc(roots, func(root string) bool {
		return strings.HasPrefix(folder+"/", root+"/")
	})
}

// isSuite reports whether a package serves tests by its name, as tob/tobtest and machine/machinetest/rig do.
func isSuite(folder string) bool { return strings.Contains(folder+"/", "test/") }

func isChecker(folder string) bool {
	checkers := []string{"sim", "explore", "conformance", "examples/etcd/judge", killboardFolder}
	return isSuite(folder) || within(folder, checkers...)
}

func mayUseWrongParts(folder string) bool {
	return isChecker(folder) || within(folder, "cmd", "command", "teach", harnessFolder)
}

func mayUseTooling(folder string) bool {
	const credentials = "node/secure/credentials" // It writes the files of paxon certs.
	return mayUseWrongParts(folder) || within(folder, "bench", toolingFolder, credentials)
}
