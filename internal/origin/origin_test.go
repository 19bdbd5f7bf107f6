package origin_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/origin"
	"paxon/tob"
)

func TestTheFormatsOfAnOrigin(t *testing.T) {
	fs, dir := vfs.Default, t.TempDir()
	expect := func(name, content, known string) {
		t.Helper()
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		require.JSONEq(t, content, string(text))
		came, err := origin.Known(fs, dir)
		require.NoError(t, err)
		require.Equal(t, known, came)
	}
	require.NoError(t, origin.Of(7, 0xab).Write(fs, dir))
	expect("origin.json", `{"backup":"7/000000ab"}`, "7/000000ab")
	require.NoError(t, origin.LeaveForTheWayBack(fs, dir, "mixed"))
	expect("lineage.json", `{"format":1,"backup":"mixed"}`, "mixed")
	_, err := origin.Of(7, 0xab).Claim(dir, 1)
	require.NoError(t, err)
	expect("origin/origin.json", `{"backup":"7/000000ab"}`, "mixed")

	require.NoError(t, origin.File{Format: 4, Backup: "2/000000ab"}.Write(fs, dir))
	_, err = origin.Read(fs, dir)
	require.ErrorContains(t, err, "format 4")

	const twice = "1099511627790/000000ab+7+1099511627790"
	even := tob.Restores{{End: 7, Gap: 1 << 40}, {End: 1<<40 + 14, Gap: 1 << 40}}
	require.NoError(t, origin.Of(1<<40+14, 0xab, even...).Write(fs, dir))
	require.NoError(t, origin.LeaveForTheWayBack(fs, dir, twice))
	for _, name := range []string{"origin.json", "lineage.json"} {
		expect(name, `{"format":2,"backup":"`+twice+`"}`, twice)
	}
	require.EqualValues(t, 2<<40+14, origin.First(twice))
	require.Equal(t, even, origin.Restores(twice))

	const uneven = "7/000000ab+7:2199023255552"
	require.NoError(t, origin.Of(7, 0xab, tob.Restore{End: 7, Gap: 2 << 40}).Write(fs, dir))
	require.NoError(t, os.Remove(filepath.Join(dir, "lineage.json")))
	require.NoError(t, origin.LeaveForTheWayBack(fs, dir, uneven))
	expect("origin.json", `{"format":3,"backup":"`+uneven+`"}`, uneven)
	require.NoFileExists(t, filepath.Join(dir, "lineage.json"))
	require.EqualValues(t, 2<<40+7, origin.First(uneven))
}
