package trio

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/secure/credentials"
	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/sim/liar"
)

const byzantine = `cluster: example
variant: byzantine+fall
process: %d
dir: %q
peers: {1: %q, 2: %q, 3: %q, 4: %q}
api: %q
tls: {ca: %q, cert: %q, key: %q}
keys: {private: %q, public: %q}
`

// BesideLiar is Configure for p2 to p4 of a Byzantine cluster. Its first leader p1 runs within the test. It
// equivocates, and its machine may have any state.
func BesideLiar(t *testing.T, m machine.Machine) [3]*Process {
	t.Helper()
	dir, free := t.TempDir(), addresses(t, 4)
	files, ids := credentials.Dir(t.TempDir()), []process.ID{1, 2, 3, 4}
	require.NoError(t, files.Make("example", ids, 0))
	var all []*Process
	for i, id := range ids {
		tls, keys := files.TLS(id), files.Keys(id)
		p := &Process{File: filepath.Join(dir, id.String()+".yaml"), t: t}
		err := os.WriteFile(p.File, fmt.Appendf(nil, byzantine, id, filepath.Join(dir, id.String()),
			free[0], free[2], free[4], free[6], free[2*i+1],
			tls.CA, tls.Cert, tls.Key, keys.Private, keys.Public), 0o644)
		require.NoError(t, err)
		p.Config, err = node.ReadConfig(p.File)
		require.NoError(t, err)
		all = append(all, p)
	}
	c := all[0].Config
	v, err := catalog.ByName(c.Variant)
	require.NoError(t, err)
	c.Variant, c.Composition, c.Log = "", new(liar.Variant(v, liar.Config{Lies: liar.Equivocator()})), "fatal"
	r, err := machine.Open(machine.Config{Node: c}, m)
	require.NoError(t, err)
	t.Cleanup(func() { _ = r.Close() }) // It may have found that it differs from the others.
	return [3]*Process(all[1:])
}
