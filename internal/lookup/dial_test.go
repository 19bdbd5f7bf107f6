package lookup

import (
	"context"
	"io"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
)

// timed is a network whose addresses are the times that they take to accept.
func timed(ctx context.Context, _, address string) (net.Conn, error) {
	d, err := time.ParseDuration(address)
	if err == nil {
		err = wait.For(ctx, d)
	}
	if err != nil {
		return nil, err
	}
	return named{name: address}, nil
}

type named struct {
	net.Conn
	name string
}

func TestADialTakesTheFirstAddressThatAccepts(t *testing.T) {
	for want, addresses := range map[string][]string{
		"1ms":   {"1h", "1ms"},
		"2ms":   {"refuses", "1h", "2ms"},
		"100ms": {"100ms", "1ms"},
		"3s":    {"3s", "refuses", "1h"}, // Two packets are lost.
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), connectTime-time.Second)
			defer cancel()
			conn, err := race(ctx, "tcp", addresses, timed)
			require.NoError(t, err)
			require.Equal(t, named{name: want}, conn)
		})
	}
}

func TestTheFamiliesOfAddressesTakeTurns(t *testing.T) {
	for resolved, want := range map[string]string{
		"::1 ::2 ::3 192.0.2.1":           "::1 192.0.2.1 ::2 ::3",
		"192.0.2.1 192.0.2.2 ::1 ::2 ::3": "192.0.2.1 ::1 192.0.2.2 ::2 ::3",
		"192.0.2.3 192.0.2.1 192.0.2.2":   "192.0.2.3 192.0.2.1 192.0.2.2",
		"::2 192.0.2.2 192.0.2.1 ::1 ::3": "::2 192.0.2.2 ::1 192.0.2.1 ::3",
	} {
		var ips []net.IPAddr
		for text := range strings.FieldsSeq(resolved) {
			ips = append(ips, net.IPAddr{IP: net.ParseIP(text)})
		}
		var came []string
		for _, ip := range alternating(ips) {
			came = append(came, ip.String())
		}
		require.Equal(t, want, strings.Join(came, " "))
	}
}

func TestADialEndsByItself(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, err := race(t.Context(), "tcp", []string{"1h", "2h"}, timed)
		require.EqualError(t, err, "dial tcp: 1h has accepted no connection within 5s")
		require.NotErrorIs(t, err, context.DeadlineExceeded)
	})
}

func TestASecondConnectionIsClosed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		dial := func(ctx context.Context, network, address string) (net.Conn, error) {
			if address != "late" {
				return timed(ctx, network, address)
			}
			<-ctx.Done()
			return near, nil
		}
		conn, err := race(t.Context(), "tcp", []string{"late", "1ms"}, dial)
		require.NoError(t, err)
		require.Equal(t, named{name: "1ms"}, conn)
		_, err = far.Read(make([]byte, 1))
		require.ErrorIs(t, err, io.EOF)
	})
}
