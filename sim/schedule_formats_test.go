package sim_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim"
)

// A file of a released format has the trace that it had in the build that wrote it. Only 4 has failover.
func TestEarlierFormatsKeepTheirTraces(t *testing.T) {
	for name, expected := range map[string]string{
		"testdata/formats/1.json": "be107411a810511c",
		"testdata/formats/2.json": "bcca03ed0b4b993a",
		"testdata/formats/3.json": "292816fbd72c4055",
		"testdata/formats/4.json": "426f458ad232f4cf",
		"testdata/formats/5.json": "0bb7ac8f18109da5",
	} {
		file, err := os.ReadFile(name)
		require.NoError(t, err)
		s, err := sim.ReadSchedule(bytes.NewReader(file))
		require.NoError(t, err)
		require.Equal(t, string(file), written(t, s))
		v, err := catalog.ByName(s.Variant)
		require.NoError(t, err)
		sum := sha256.Sum256([]byte(traceOf(func(trace *sim.Trace) { s.Play(v, trace) })))
		assert.Equal(t, expected, fmt.Sprintf("%x", sum[:8]), name)
	}
}
