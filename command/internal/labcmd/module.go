package labcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"paxon/internal/tooling/output"
	"paxon/teach/labs"
	"paxon/teach/page"
)

// files are the contents of files, by their paths with slashes.
type files map[string][]byte

func (f files) write(dir string) error {
	all := output.Below(dir, f)
	for path := range all {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
	}
	return output.WriteAll(all)
}

// moduleOf makes go.mod and go.sum of a lab, or nothing for a lab without a part. They have all
// requirements and checksums of Paxon, so that Go has nothing to look up.
func moduleOf(ctx context.Context, l labs.Lab) (files, error) {
	if l.Link != "" || l.IsProject() {
		return files{}, nil
	}
	source, err := page.Source(ctx)
	if err != nil {
		return nil, err
	}
	mod, noMod := os.ReadFile(filepath.Join(source, "go.mod"))
	sums, noSums := os.ReadFile(filepath.Join(source, "go.sum"))
	paxon, err := modfile.Parse("go.mod", mod, nil)
	if err = errors.Join(noMod, noSums, err); err != nil {
		return nil, fmt.Errorf("read the module of Paxon in %s: %w", source, err)
	}
	path := paxon.Module.Mod.Path
	mod = fmt.Appendf(nil, "module %s\n\ngo %s\n\n", l.Package(), paxon.Go.Version)
	if version, more := released(ctx, path, source); version != "" {
		mod, sums = fmt.Appendf(mod, "require %s %s\n", path, version), append(sums, more...)
	} else {
		_, major, _ := module.SplitPathVersion(path)
		mod = fmt.Appendf(mod, "require %s %s.0.0\n\nreplace %[1]s => %[3]s\n",
			path, max("v0", module.PathMajorPrefix(major)), modfile.AutoQuote(source))
	}
	mod = append(mod, "\nrequire (\n"...)
	for _, r := range paxon.Require {
		mod = fmt.Appendf(mod, "\t%s %s // indirect\n", r.Mod.Path, r.Mod.Version)
	}
	return files{"go.mod": append(mod, ")\n"...), "go.sum": sums}, nil
}

// released returns the version and the lines for go.sum of a source in the module cache. They are empty for a
// clone.
func released(ctx context.Context, path, source string) (version, sums string) {
	_, version, _ = strings.Cut(filepath.Base(source), "@")
	if module.Check(path, version) != nil {
		return "", ""
	}
	out, err := goCommand(ctx, os.TempDir(), "mod", "download", "-json", path+"@"+version).Output()
	var m struct{ Dir, Sum, GoModSum string }
	if err != nil || json.Unmarshal(out, &m) != nil || m.Dir != source {
		return "", ""
	}
	return version, fmt.Sprintf("%s %s %s\n%[1]s %[2]s/go.mod %[4]s\n", path, version, m.Sum, m.GoModSum)
}
