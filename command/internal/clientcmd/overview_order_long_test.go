//go:build long

package clientcmd

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/register"
	"paxon/tob"
)

// Two members begin on histories that differ in instance 2.
func TestStatusAndMetricsNameADifference(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 2, Open: func(c node.Config) (*node.Node, error) {
		require.NoError(t, node.RestoreHistory(c, 1, func(yield func(register.Value, error) bool) {
			own := tob.AppendFrame(nil, tob.Broadcast{Client: tob.Client{Process: c.Process}, Sequence: 1})
			_ = yield(nil, nil) && yield(own, nil) && yield(nil, nil)
		}))
		return node.Open(c)
	}})
	url := "http://" + serve(t, c.Node(1))
	o := statusOf(t, url, "http://"+serve(t, c.Node(2)))
	o.Format = "text"
	c.Eventually(func() error {
		var out strings.Builder
		err := o.Run(t.Context(), &out)
		if !strings.Contains(out.String(), ", ORDERS DIFFER: ") || !strings.HasSuffix(out.String(), `
p1 reports that p2 has delivered other messages, first in instance 2.
p2 reports that p1 has delivered other messages, first in instance 2.
See "The orders differ" in docs/recovery.md.
`) {
			return errors.Join(err, errors.New(out.String()))
		}
		require.EqualError(t, err, "the orders of the processes differ")
		return nil
	})
	c.Eventually(func() error { // A scrape leaves these out if the loop is slow to answer.
		response, err := http.Get(url + "/metrics")
		require.NoError(t, err)
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		for _, end := range []string{"first", "last"} {
			want := "paxon_peer_differs_" + end + `_instance{peer="p2",process="p1"} 2` + "\n"
			if !strings.Contains(string(text), want) {
				return errors.New(want)
			}
		}
		return err
	})
}

func TestStatusFailsOnTwoClustersOfOneName(t *testing.T) {
	var urls []string
	for range 2 {
		c := nodetest.New(t, nodetest.Config{Processes: 2})
		c.AwaitDelivered(c.Broadcast(1, nil))
		urls = append(urls, "http://"+serve(t, c.Node(1)), "http://"+serve(t, c.Node(2)))
		c.Eventually(func() error { return statusOf(t, urls[len(urls)-2:]...).Run(t.Context(), io.Discard) })
	}
	for _, other := range urls[2:] {
		var out strings.Builder
		o := statusOf(t, urls[0], other)
		o.Format = "text"
		require.EqualError(t, o.Run(t.Context(), &out), "the orders of the processes differ")
		require.Contains(t, out.String(), "ORDERS DIFFER")
		require.Contains(t, out.String(), "Two clusters of one name")
	}
}
