package seasons_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
)

// TestCommentsTellTheDefaults compares what the comments of the options say with
// seasons.DefaultOptions. Its Omega.Lag is 0, which stands for the window.
func TestCommentsTellTheDefaults(t *testing.T) {
	o := seasons.DefaultOptions()
	l, r, w := o.Limits, o.Retransmit, o.Omega
	const mega = 1 << 20
	for file, want := range map[string][]string{
		"../tob/limits.go": {
			fmt.Sprintf("%d MiB", l.Payload/mega), fmt.Sprintf("%d messages", l.Pending),
			fmt.Sprintf("%d MiB", l.PendingBytes/mega), fmt.Sprintf("%d MiB", l.Batch/mega),
			fmt.Sprintf("%d instances", l.Window), fmt.Sprintf("%d instances", l.Ahead),
			fmt.Sprintf("%d MiB", l.Update/mega),
			fmt.Sprintf("%d MiB and %d instances", l.CheckpointBytes/mega, l.CheckpointBatches),
			fmt.Sprintf("%d instances", l.ClientIdle), fmt.Sprintf("%d clients", l.Clients),
		},
		"../omega/config.go": {
			fmt.Sprint(w.Interval), fmt.Sprint(w.Timeout), fmt.Sprintf("%v and %v", w.Increase, w.MaxTimeout),
			fmt.Sprintf("%v and true with Summer", w.Alone), fmt.Sprint(w.Lag),
			[]string{"ByTimeout", "ByHints", "ByDoubt"}[w.Failover], fmt.Sprint(w.EffectiveTick()),
			fmt.Sprint(w.OrderlyStart),
		},
		"../retransmit/config.go": {
			fmt.Sprintf("%v and %v", r.Interval, r.MaxInterval), fmt.Sprint(r.AckDelay),
			fmt.Sprintf("%d messages", r.Burst), fmt.Sprintf("%d messages", r.Window),
		},
	} {
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		var told []string
		for _, m := range regexp.MustCompile(`(?m)// Defaults?: (.*)\.$`).FindAllSubmatch(source, -1) {
			told = append(told, strings.ReplaceAll(string(m[1]), ",", ""))
		}
		require.Equal(t, want, told, file)
	}
}
