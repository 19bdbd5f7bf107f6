package released_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/internal/inquiry"
	"paxon/internal/report"
	"paxon/internal/steward"
	"paxon/machine/replica"
	"paxon/machine/survey"
	"paxon/node/internal/digest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/wire"
)

var pin = flag.Bool("pin", false, "append new types of message to testdata/tags.txt")

// tags describes the messages of a codec from a position on, and its added ones. It gives a line for each.
func tags(t *testing.T, name string, messages []process.Message, from int) []string {
	t.Helper()
	c := codec(t, wire.Vmihailenco, messages)
	lines := []string{fmt.Sprintf("%s: fingerprint %s", name, c.Fingerprint())}
	for i, shape := range c.Types()[from:] {
		typeName, _, _ := strings.Cut(shape, "{")
		lines = append(lines, fmt.Sprintf("%s: %d %s", name, from+i, typeName))
	}
	for _, m := range messages {
		if added, ok := m.(wire.Added); ok {
			m = added.Type
		}
		if tag, _ := c.Tag(m); tag >= wire.FirstAdded {
			lines = append(lines, fmt.Sprintf("%s: %d %T, fingerprint %s", name, tag, m, c.Added()[tag]))
		}
	}
	return lines
}

// TestTagsAreFixed holds the tag and the fields of every message. Lines of the file never change.
func TestTagsAreFixed(t *testing.T) {
	common := seasons.Messages()
	for i, m := range seasons.Added() {
		common = append(common, wire.Added{Tag: wire.FirstAdded + wire.Tag(i), Type: m})
	}
	common = append(common, digest.Report{}, digest.Configured{}, report.Receiving{}, steward.Status{},
		inquiry.Packet{}, report.Durable{})
	now := slices.Concat(tags(t, "every variant", common, 0), tags(t, "CASPaxos", caspaxos.Messages(), 0))
	plain, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	variants := []seasons.Variant{replica.With(survey.With(plain), nil)}
	variants[0].Name = "machine"
	byzantine, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	variants = append(variants, replica.With(survey.With(byzantine), nil))
	variants[1].Name = "machine among liars"
	variants = append(variants, replica.Retrofit(plain, nil))
	variants[len(variants)-1].Name = "follower"
	variants = append(variants, survey.Retrofit(plain))
	variants[len(variants)-1].Name = "plain reads"
	for _, e := range slices.Concat(catalog.Variants(), catalog.Family()) {
		variants = append(variants, e.Variant)
	}
	for _, v := range variants {
		if first := len(seasons.Messages()); len(v.Messages()) > first {
			now = append(now, tags(t, v.Name, v.Messages(), first)...)
		}
	}

	const path = "testdata/tags.txt"
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	var pinned []string
	for line := range strings.Lines(string(text)) {
		pinned = append(pinned, strings.TrimSpace(line))
		assert.True(t, slices.Contains(now, pinned[len(pinned)-1]),
			"%q holds no longer, so earlier builds would refuse this one: see docs/formats.md", line)
	}
	fresh := slices.DeleteFunc(now, func(line string) bool { return slices.Contains(pinned, line) })
	if *pin && !t.Failed() {
		all := strings.Join(append(pinned, fresh...), "\n") + "\n"
		require.NoError(t, os.WriteFile(path, []byte(all), 0o644))
		return
	}
	assert.Empty(t, fresh, "pin these: go test ./node/released -run TestTagsAreFixed -pin")
}
