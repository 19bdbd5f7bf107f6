//go:build long

package api

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node"
	"paxon/tob"
)

func TestAGroupMovesOnAfterARecoveredBreakOff(t *testing.T) {
	for wrapper := range wrappers {
		t.Run(wrapper, func(t *testing.T) {
			cluster := openCluster(t, 3)
			var clients []*client.Client
			for _, n := range []*node.Node{cluster.Node(1), cluster.Node(2)} {
				server := recovering(t, n, wrapper)
				server.Start()
				c, err := client.New(server.URL)
				require.NoError(t, err)
				clients = append(clients, c)
			}
			group, err := client.NewGroup(clients, nil)
			require.NoError(t, err)
			_, err = cluster.Node(1).Broadcast(t.Context(), []byte("before"))
			require.NoError(t, err)

			var seen []string
			for d, err := range group.Deliveries(t.Context(), tob.Position{}, true) {
				require.NoError(t, err)
				if seen = append(seen, string(d.Payload)); len(seen) == 2 {
					break
				}
				require.NoError(t, cluster.Node(1).Close())
				_, err = cluster.Node(2).Broadcast(t.Context(), []byte("after"))
				require.NoError(t, err)
			}
			require.Equal(t, []string{"before", "after"}, seen)
		})
	}
}

func TestARecoveredBreakOffHasNoCleanEnd(t *testing.T) {
	for wrapper := range wrappers {
		for _, protocol := range []string{"HTTP/1.1", "HTTP/2.0"} {
			t.Run(wrapper+" "+protocol, func(t *testing.T) {
				n := withHistory(t)
				server := recovering(t, n, wrapper)
				server.EnableHTTP2 = protocol == "HTTP/2.0"
				server.StartTLS()
				get := func(target string) io.Reader {
					response, err := server.Client().Get(server.URL + target)
					require.NoError(t, err)
					t.Cleanup(func() { response.Body.Close() })
					require.Equal(t, protocol, response.Proto)
					return response.Body
				}
				_, err := io.Copy(io.Discard, get("/v1/backup"))
				require.NoError(t, err, "a whole answer")

				cut := []io.Reader{get("/v1/backup"), get("/v1/deliveries?follow=false")}
				require.NoError(t, n.Close())
				for _, body := range cut {
					_, err := io.Copy(io.Discard, body)
					require.Error(t, err)
				}
			})
		}
	}
}
