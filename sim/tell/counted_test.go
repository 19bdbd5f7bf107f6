package tell_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/relays"
	"paxon/internal/killboard/flawed"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/tell"
)

// The relays carry acknowledgements inside their own messages. Two of five processes are no safe quorum, and
// the text must name both of each quorum.
func TestWhyNamesRelayedQuorums(t *testing.T) {
	v, err := seasons.Compose(relays.Season())
	require.NoError(t, err)
	build := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		c.Enough = func(_ bool, _, acked []process.ID) bool { return len(acked) >= 2 }
		return build(h, net, c)
	}
	apart := regexp.MustCompile(`of round \S+ \(p\d and p\d\) and round \S+ \(p\d and p\d\) do not intersect`)
	search(t, sim.DefaultConfig(v, 5), func(trace []sim.TraceEvent) bool {
		for _, e := range trace {
			onRegister := tell.Name(e.Text) == "read" || tell.Name(e.Text) == "write"
			if e.Event == "return" && onRegister && strings.Contains(e.Text, ") commit") {
				require.Regexp(t, `^p\d, p\d$`, e.Counted, e.Text)
			} else {
				require.Empty(t, e.Counted, e.Text)
			}
		}
		text := tell.Why(trace).Text
		return strings.Contains(text, "having counted") && apart.MatchString(text)
	})
}

// A write of the season hash may wait for more votes than a majority. A holder of the value is among them.
func TestWhyNamesTheVotesThatASeasonWaitedFor(t *testing.T) {
	flaw, err := flawed.ByName("hash-read-as-empty")
	require.NoError(t, err)
	all := regexp.MustCompile(`to p1, p2 and p3\. p\d reported .* but the read did not return it`)
	search(t, flaw.Config(), func(trace []sim.TraceEvent) bool {
		text := tell.Why(trace).Text
		require.NotContains(t, text, "held only the hash")
		return all.MatchString(text)
	})
}
