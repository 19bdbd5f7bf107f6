package node_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheMessageOfAGoneDirectoryGivesOneOrder(t *testing.T) {
	runMovable(t, "renamed", func(m movable) {
		m.must(os.Rename(m.dir, m.away))
		m.requireGone()
		finding, order, _ := strings.Cut(m.Node(1).Gone().Error(), "; ")
		require.Contains(m.t, finding, "identity.json is missing")
		const page = `"The directory is gone" in docs/recovery.md`
		require.Equal(m.t, "do not restart or stop the process before you have read "+page, order)
		m.must(os.Rename(m.away, m.dir))
	})
}
