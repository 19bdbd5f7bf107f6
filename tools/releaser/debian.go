package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// packaged is where the files of a Debian package come from, in the release.
func packaged(release tree) map[string]string {
	files := map[string]string{
		"DEBIAN/postinst":                         "deploy/debian/postinst",
		"DEBIAN/prerm":                            "deploy/debian/prerm",
		"DEBIAN/postrm":                           "deploy/debian/postrm",
		"etc/paxon/node.yaml":                     "deploy/etc/node.yaml",
		"usr/share/paxon/kv.yaml":                 "deploy/etc/kv.yaml",
		"usr/lib/systemd/system/paxon.service":    "deploy/systemd/paxon.service",
		"usr/lib/systemd/system/paxon-kv.service": "deploy/systemd/paxon-kv.service",
		"usr/share/lintian/overrides/paxon":       "deploy/debian/lintian-overrides",
	}
	// The units cite two pages, which must exist.
	for _, page := range []string{"docs/configuration.md", "docs/operations.md"} {
		files["usr/share/doc/paxon/"+page] = page
	}
	// Each file keeps its path in the release, so that the links between them work.
	for name := range release {
		if isForReaders(name) {
			files["usr/share/doc/paxon/"+name] = name
		}
	}
	for _, name := range []string{"alerts.yaml", "dashboard.json", "prometheus.yaml"} {
		files["usr/share/paxon/monitoring/"+name] = "deploy/monitoring/" + name
	}
	return files
}

// isForReaders reports whether a file is a page in any folder, or a picture of the manual.
func isForReaders(name string) bool {
	isPicture := slices.Contains([]string{".svg", ".png", ".gif"}, path.Ext(name))
	return path.Ext(name) == ".md" || isPicture && strings.HasPrefix(name, "docs/")
}

// makePackages makes a Debian package for each platform that Debian and Go give the same name.
func (r *release) makePackages(ctx context.Context) error {
	for _, architecture := range []string{"amd64", "arm64"} {
		if !slices.Contains(r.platforms, "linux/"+architecture) {
			continue
		}
		content, err := r.content(architecture)
		if err != nil {
			return err
		}
		root := filepath.Join(r.work, "debian", architecture)
		if err := content.write(root); err != nil {
			return err
		}
		if err := date(root, r.commit.date); err != nil {
			return err
		}
		name := fmt.Sprintf("paxon_%s_%s.deb", r.debianVersion(), architecture)
		_, err = command(ctx, root, []string{fmt.Sprintf("SOURCE_DATE_EPOCH=%d", r.commit.date.Unix())},
			"dpkg-deb", "--root-owner-group", "-Zxz", "-z1", "--threads-max=1",
			"--build", root, filepath.Join(r.dir, name))
		if err != nil {
			return fmt.Errorf("%w (Debian and Homebrew have dpkg-deb in the package dpkg)", err)
		}
	}
	return nil
}

// content is the files of an architecture's package.
func (r *release) content(architecture string) (tree, error) {
	content := tree{}
	for name, from := range packaged(r.files) {
		f, ok := r.files[from]
		if !ok {
			return nil, fmt.Errorf("the commit has no %s, which belongs into the package", from)
		}
		f.mode = 0o644
		if strings.HasPrefix(name, "DEBIAN/") {
			f.mode = 0o755
		}
		content[name] = f
	}
	size := 0
	for _, name := range programs() {
		program, err := os.ReadFile(r.program(name, "linux", architecture))
		if err != nil {
			return nil, err
		}
		content["usr/bin/"+name] = file{mode: 0o755, text: string(program)}
		size += len(program)
	}
	notices, err := os.ReadFile(r.notices("linux", architecture))
	if err != nil {
		return nil, err
	}
	content["usr/share/doc/paxon/"+noticesName] = file{mode: 0o644, text: string(notices)}
	content["usr/share/doc/paxon/changelog.gz"] = file{mode: 0o644, text: r.changes()}
	if licence := r.files.licence(); licence != "" {
		content["usr/share/doc/paxon/copyright"] = file{mode: 0o644, text: r.files[licence].text}
	}
	// The script postinst says why kv.yaml is no conffile.
	content["DEBIAN/conffiles"] = file{mode: 0o644, text: "/etc/paxon/node.yaml\n"}
	content["DEBIAN/control"] = file{mode: 0o644, text: fmt.Sprintf(`Package: paxon
Version: %s
Architecture: %s
Maintainer: %s <%s>
Installed-Size: %d
Depends: adduser, procps
Section: database
Priority: optional
Homepage: https://%s
Description: total order broadcast, and a store of values by key
 Processes on several machines deliver the same messages in the same order,
 although some crash and links lose messages. On the same parts, a store
 keeps values by key for clients of Redis.
`, r.debianVersion(), architecture, r.commit.name, r.commit.email, size>>10, r.module)}
	return content, nil
}

// debianVersion is the version in a form in which v1.0.0-rc.1 is before v1.0.0.
func (r *release) debianVersion() string {
	return strings.Replace(strings.TrimPrefix(r.version, "v"), "-", "~", 1)
}

// changes is the changelog that Debian wants, compressed.
func (r *release) changes() string {
	var out bytes.Buffer
	// The level exists, and a buffer takes everything.
	packed, _ := gzip.NewWriterLevel(&out, gzip.BestCompression)
	say(packed, "paxon (%s) unstable; urgency=medium\n\n  * Release %s of commit %s.\n\n",
		r.debianVersion(), r.version, r.commit.hash)
	say(packed, " -- %s <%s>  %s\n", r.commit.name, r.commit.email, r.commit.date.Format(time.RFC1123Z))
	_ = packed.Close()
	return out.String()
}

// date gives everything below a directory a date.
func date(dir string, to time.Time) error {
	return filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return os.Chtimes(name, to, to)
	})
}
