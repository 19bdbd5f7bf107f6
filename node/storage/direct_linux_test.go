package storage

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheBufferOfDirectWritesIsResidentAndNotForked(t *testing.T) {
	page, free, err := hugePage()
	require.NoError(t, err)
	defer func() { require.NoError(t, free()) }()
	mappings, err := os.ReadFile("/proc/self/smaps")
	require.NoError(t, err)
	address, err := strconv.ParseUint(fmt.Sprintf("%p", page), 0, 64)
	require.NoError(t, err)

	mapping := regexp.MustCompile(`(?ms)^(\w+)-(\w+) .*?\nRss: +(\d+) kB.*?\nVmFlags:([^\n]*)`)
	for _, m := range mapping.FindAllStringSubmatch(string(mappings), -1) {
		var from, to, resident uint64
		_, err := fmt.Sscanf(m[1]+" "+m[2]+" "+m[3], "%x %x %d", &from, &to, &resident)
		require.NoError(t, err)
		if from <= address && address < to {
			require.GreaterOrEqual(t, resident<<10, uint64(hugePageBytes))
			require.Contains(t, m[4], " dc", "the flag of MADV_DONTFORK")
			return
		}
	}
	require.Fail(t, "no mapping has the buffer")
}
