package node

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/logqueue"
	"paxon/node/internal/greeting"
	"paxon/node/link"
	"paxon/seasons/catalog"
)

// attached returns the attachment of a type.
func attached[A attachment](t *testing.T, n *Node) (found A) {
	t.Helper()
	for _, a := range n.attachments {
		if found, is := a.(A); is {
			return found
		}
	}
	t.Fatalf("%s has no %T", n.config.Variant, found)
	return found
}

// unopened returns a process that has its attachments, and has opened nothing.
func unopened(t *testing.T, c Config) *Node {
	t.Helper()
	v, err := catalog.ByName(c.Variant)
	require.NoError(t, err)
	n := newNode(c, v, logqueue.Wrap(testLogger()))
	require.NoError(t, n.attach(v))
	return n
}

func TestTheAttachmentsOfAVariant(t *testing.T) {
	for want, c := range map[string]Config{
		"admission lives":       {Variant: "winter"},
		"admission":             {Variant: "fall+spring"},
		"admission roles":       {Variant: "roles=pal.pal.a"},
		"admission sharedDisks": {Variant: "summer"},
		"admission memoryDisks": {Variant: "summer", Memory: "segments"},
		"admission rowTable":    {Variant: "table", Memory: "segments"},
	} {
		var all []string
		for _, a := range unopened(t, c).attachments {
			all = append(all, strings.TrimPrefix(fmt.Sprintf("%T", a), "*node."))
			require.NoError(t, a.close(), "a start may fail before it opens a %T", a)
		}
		require.Equal(t, want, strings.Join(all, " "), c.Variant)
	}
}

// Processes of different builds compare this text, so it never changes.
func TestWhatRolesAddToAGreeting(t *testing.T) {
	n := unopened(t, Config{Variant: "cheap", Process: 1})
	c := link.Config{Variant: "cheap,"}
	attached[*roles](t, n).links(&c, nil)
	require.Equal(t, fmt.Sprint("cheap, checkpoint-batches=", n.options.Limits.CheckpointBatches), c.Variant)
}

// A correct leader with other limits would be taken for faulty.
func TestOnlyProcessesAmongLiarsMustAgreeOnTheLimitsOfAProposal(t *testing.T) {
	compared := func(n *Node) string {
		var c link.Config
		for _, a := range n.attachments {
			a.links(&c, new(greeting.Rules))
		}
		return c.Variant
	}
	configs, _ := byzantineConfigs(t)
	require.Contains(t, compared(unopened(t, configs[1])), "batch-bytes=")
	require.Empty(t, compared(unopened(t, Config{Variant: "paxos"})))
}
