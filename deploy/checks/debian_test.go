package checks

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// maintain runs a script of the package below a root, as the present user.
func maintain(t *testing.T, root, script string, args ...string) {
	t.Helper()
	shared := filepath.Join(root, "usr", "share", "paxon")
	require.NoError(t, os.MkdirAll(shared, 0o700))
	require.NoError(t, os.WriteFile(shared+"/kv.yaml", []byte(read(t, "../etc/kv.yaml")), 0o600))
	text := strings.NewReplacer(" /var/", " ./var/", " /etc/", " ./etc/", " /run/", " ./run/",
		" /usr/", " ./usr/", "adduser ", ": ", "-o paxon -g paxon", "").Replace(read(t, "../debian/"+script))
	sh := exec.CommandContext(t.Context(), "sh", append([]string{"-c", text, script}, args...)...)
	sh.Dir = root
	out, err := sh.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

func TestThePackageMakesOnlyMissingDirectories(t *testing.T) {
	root := t.TempDir()
	for _, mode := range []os.FileMode{0o700, 0o750} {
		maintain(t, root, "postinst", "configure")
		for _, name := range []string{"paxon", "paxon-kv"} {
			dir := filepath.Join(root, "var", "lib", name)
			info, err := os.Stat(dir)
			require.NoError(t, err)
			require.Equal(t, mode, info.Mode().Perm())
			require.NoError(t, os.Chmod(dir, 0o750))
		}
	}
}

// The shipped file has named another engine before.
func TestAnUpgradeKeepsTheEngineOfTheStore(t *testing.T) {
	root := t.TempDir()
	file := filepath.Join(root, "etc", "paxon", "kv.yaml")
	maintain(t, root, "postinst", "configure")
	require.Contains(t, read(t, file), "\nengine: ordered\n")

	const old = "#engine: registers\n"
	require.NoError(t, os.WriteFile(file, []byte(old), 0o600))
	maintain(t, root, "postrm", "upgrade")
	maintain(t, root, "postinst", "configure", "0.1.0")
	maintain(t, root, "postinst", "configure")
	require.Equal(t, old, read(t, file))

	maintain(t, root, "postrm", "purge")
	require.NoDirExists(t, filepath.Dir(file))
}

func TestOnlyAPurgeDisablesTheUnits(t *testing.T) {
	root := t.TempDir()
	wants := filepath.Join(root, "etc", "systemd", "system", "multi-user.target.wants")
	require.NoError(t, os.MkdirAll(wants, 0o700))
	for _, unit := range []string{"paxon.service", "paxon-kv.service", "paxon-mine.service"} {
		require.NoError(t, os.Symlink("gone", filepath.Join(wants, unit)))
	}
	enabledAfter := func(action string) []string {
		maintain(t, root, "postrm", action)
		units, err := filepath.Glob(wants + "/*")
		require.NoError(t, err)
		return units
	}
	require.Len(t, enabledAfter("upgrade"), 3)
	require.Len(t, enabledAfter("remove"), 3)
	require.Equal(t, []string{wants + "/paxon-mine.service"}, enabledAfter("purge"))
}

// runningWith starts a process with one variable, and returns its id.
func runningWith(t *testing.T, variable string) string {
	t.Helper()
	cat := exec.CommandContext(t.Context(), "cat")
	cat.Env = []string{variable}
	_, err := cat.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, cat.Start())
	t.Cleanup(func() { _ = cat.Wait() }) // The end of the context has killed it.
	return strconv.Itoa(cat.Process.Pid)
}

func TestAnUpgradeHoldsBackOnlyAProcessThatWouldNotStart(t *testing.T) {
	const word = "PAXON_TRUSTED_NETWORK="
	const open = "no credential, so any machine that reaches"
	require.Contains(t, read(t, "../../internal/exposure/port.go"), open)
	const unmounted = "that is not mounted"
	require.Contains(t, read(t, "../../node/internal/dirguard/gone.go"), unmounted)
	mocks := t.TempDir()
	for name, script := range map[string]string{
		"systemctl": `case "$*" in
			*MainPID*kv*) echo "$PID";;
			*EnvironmentFiles*kv*) printf '%s (ignore_errors=yes)\n' gone 'the file';;
			*Environment*kv*) printf '%s\n' "$UNIT";;
			esac`,
		"runuser": `shift 3; exec "$@"`,
		"paxon": `[ "$PAXON_TRUSTED_NETWORK" = links ] && exit
			case "$*" in *kv.yaml) echo "$REFUSAL";; *) echo "$HELD";; esac >&2
			exit 2`,
		"deb-systemd-invoke": `echo "$@" >> invoked`,
	} {
		require.NoError(t, os.WriteFile(filepath.Join(mocks, name), []byte("#!/bin/sh\n"+script), 0o700))
	}
	t.Setenv("PATH", mocks+":"+os.Getenv("PATH"))
	for name, c := range map[string]struct{ process, unit, file, refusal, held string }{
		"in the unit":      {process: word + "clients", unit: "A=b " + word + "links"},
		"beside a space":   {unit: `"NO_PROXY=a, \"b" ` + word + `links "B=c ` + word + `clients"`},
		"in a file":        {unit: word + "clients", file: "# A comment.\n " + word + `"links"`},
		"in the process":   {process: word + "links"},
		"another mistake":  {refusal: "joining: missing"},
		"a missing volume": {unit: word + "links", held: unmounted},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			require.NoError(t, os.MkdirAll(root+"/run/systemd/system", 0o700))
			require.NoError(t, os.WriteFile(root+"/the file", []byte(c.file), 0o600))
			t.Setenv("PID", runningWith(t, cmp.Or(c.process, "A=b")))
			t.Setenv("UNIT", c.unit)
			t.Setenv("HELD", cmp.Or(c.held, open))
			t.Setenv("REFUSAL", cmp.Or(c.refusal, open))
			maintain(t, root, "postinst", "configure", "0.1.0")
			require.Equal(t, "try-restart paxon-kv.service\n", read(t, root+"/invoked"))
		})
	}
}
