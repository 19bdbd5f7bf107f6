package ports

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"time"
)

// LoopbackWarning is empty unless /etc/hosts maps the name in listen to loopback, although a peer is on
// another machine. A listener at localhost alone is meant so, as behind a tunnel.
func LoopbackWarning[ID comparable](listen string, peers map[ID]string) string {
	noDNS := func(context.Context, string, string) (net.Conn, error) { return nil, errors.ErrUnsupported }
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	name, _, _ := net.SplitHostPort(listen)
	all := slices.Sorted(maps.Values(peers))
	own, _ := (&net.Resolver{PreferGo: true, Dial: noDNS}).LookupIP(ctx, "ip4", name)
	meant := net.ParseIP(name) != nil || name == "localhost" && !slices.Contains(all, listen)
	if meant || len(own) == 0 || !own[0].IsLoopback() {
		return ""
	}
	for _, peer := range all {
		host, _, _ := net.SplitHostPort(peer)
		if ips, err := net.DefaultResolver.LookupIP(ctx, "ip", host); err == nil && !isHere(ips[0]) {
			return fmt.Sprintf("%s is the loopback address %v here, so the peer at %s cannot reach this "+
				"process: set listen to an outer address, or correct /etc/hosts", name, own[0], peer)
		}
	}
	return ""
}

func isHere(ip net.IP) bool {
	all, _ := net.InterfaceAddrs()
	return ip.IsLoopback() || ip.IsUnspecified() || slices.ContainsFunc(all, func(a net.Addr) bool {
		own, is := a.(*net.IPNet)
		return is && own.IP.Equal(ip)
	})
}
