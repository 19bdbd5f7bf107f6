//go:build long

package weight_test

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// One lookup of a method by a name that the linker does not know makes it keep all exported methods of the
// program. Those are a fifth of its size. Protobuf before v1.36.12 has such a lookup.
func TestTheLinkerDropsUnusedMethods(t *testing.T) {
	reached, err := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s -w -dumpdep",
		"-o", os.DevNull, "../../../examples/words").CombinedOutput()
	require.NoError(t, err)
	require.Regexp(t, `-> paxon/machine\.`, string(reached))
	require.Empty(t, regexp.MustCompile(`.*<ReflectMethod>.*`).FindAllString(string(reached), 5))
}
