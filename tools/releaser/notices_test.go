package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const mit = "Permission is hereby granted,\nfree of charge, to any person"

// linking is a clone whose program links the module example.com/other on Linux, which has further files.
func linking(t *testing.T, files map[string]string) string {
	t.Helper()
	dir, all := clone(t), tree{}
	for name, text := range map[string]string{
		"go.mod": "module small\n\ngo 1.27.0\n\nrequire example.com/other v1.2.3\n\n" +
			"replace example.com/other => ./other\n",
		"cmd/paxon/other_linux.go": "package main\n\nimport _ \"example.com/other/inner/used\"\n",
		"other/go.mod":             "module example.com/other\n",
		"other/inner/used/used.go": "package used\n",
	} {
		all[name] = file{0o600, text}
	}
	for name, text := range files {
		all[name] = file{0o600, text}
	}
	require.NoError(t, all.write(dir))
	return dir
}

func noticesOf(t *testing.T, source, platform string) (status int, text, problems string) {
	t.Helper()
	var out, log bytes.Buffer
	status = run(t.Context(), []string{"--source", source, "--notices", "--platforms", platform}, &out, &log)
	return status, out.String(), log.String()
}

func TestNoticesFollowTheImportsOfAPlatform(t *testing.T) {
	source := linking(t, map[string]string{
		"other/License.md": "\xa9 Somebody\n" + mit, "other/NOTICE": "a notice",
		"other/inner/LICENSE": "of the inner part", "other/unused/LICENSE": "of an unused part",
		"other/license.go": "package other", "other/LICENSE-SIL": "of a font",
	})
	status, text, problems := noticesOf(t, source, "linux/arm64")
	require.Zero(t, status, problems)
	for _, want := range []string{
		"\nexample.com/other v1.2.3\n", "© Somebody", "a notice", "of a font", "of the inner part",
		"The Go Authors", "--- PATENTS", "library: Copyright Somebody",
	} {
		assert.Contains(t, text, want)
	}
	assert.NotContains(t, text, "of an unused part")
	assert.NotContains(t, text, "package other")

	status, text, problems = noticesOf(t, source, "darwin/arm64")
	require.Zero(t, status, problems)
	assert.NotContains(t, text, "example.com/other")
}

func TestAWorkWithoutAKnownLicenceFailsTheRelease(t *testing.T) {
	const unknown = "example.com/other v1.2.3 has no known licence"
	for _, c := range []struct {
		files map[string]string
		want  string
	}{
		{nil, unknown},
		{map[string]string{"other/LICENSE": "All rights reserved."}, unknown},
		{map[string]string{"other/inner/LICENSE": mit}, unknown},
		{map[string]string{
			"other/LICENSE": mit, "teach/page/package-lock.json": `{"packages": {"node_modules/new": {}}}`,
		}, "bundles new without a notice"},
	} {
		status, text, problems := noticesOf(t, linking(t, c.files), "linux/amd64")
		assert.Equal(t, statusFailure, status)
		assert.Contains(t, problems, c.want)
		assert.Empty(t, text)
	}

	// A whole release fails, too. Its engine links the module.
	source := linking(t, map[string]string{
		"teach/wasm/paxon/other.go": "package main\n\nimport _ \"example.com/other/inner/used\"\n",
	})
	commitAll(t, source)
	out := filepath.Join(t.TempDir(), "out")
	status, problems := runWith(t, "--source", source, "example.com/paxon", "v0.1.0", out)
	assert.Equal(t, statusFailure, status)
	assert.Contains(t, problems, unknown)
	assert.NoDirExists(t, out)
}

// The notices of this clone have what its dependencies ask for.
func TestNoticesOfPaxon(t *testing.T) {
	status, text, problems := noticesOf(t, "../..", "linux/amd64,linux/arm64,darwin/arm64")
	require.Zero(t, status, problems)
	for _, want := range []string{
		freetypeCredit, "The FreeType Project LICENSE", "Reserved Font Name Liberation", "Bitstream Vera",
		"Bigelow & Holmes", "Creative Commons Attribution 4.0", "--- NOTICE\n", "--- LICENSE-SIL\n",
		"preact: Copyright",
	} {
		assert.True(t, bytes.Contains([]byte(text), []byte(want)), want)
	}
	assert.False(t, bytes.Contains([]byte(text), []byte("gpl.txt\n\n")), "the licence that was not chosen")
}

// assertNotices checks where a release of the small module has put them.
func assertNotices(t *testing.T, out string, released tree) {
	t.Helper()
	beside, err := os.ReadFile(filepath.Join(out, "paxon_v2.1.0-rc.1_linux_arm64."+noticesName))
	require.NoError(t, err)
	for _, text := range []string{string(beside), released[engineFolder+noticesName].text} {
		assert.Contains(t, text, "The Go Authors")
		assert.Contains(t, text, "library: Copyright Somebody")
	}
	unpacked := t.TempDir()
	_, err = command(t.Context(), out, nil, "dpkg-deb", "--extract", "paxon_2.1.0~rc.1_arm64.deb", unpacked)
	require.NoError(t, err)
	packaged, err := os.ReadFile(unpacked + "/usr/share/doc/paxon/" + noticesName)
	require.NoError(t, err)
	assert.Equal(t, beside, packaged)
}
