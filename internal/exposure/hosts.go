package exposure

import (
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// AllowsHost reports whether a server without credentials may answer a request with a header Host. The owner
// of a public name can point it at any address, and a browser then lets that owner's page use the server. So
// such a name must be among those that the operator has listed.
func AllowsHost(header string, listed []string) bool {
	host := nameOf(header)
	if !registrable(host) {
		return true
	}
	return slices.ContainsFunc(listed, func(entry string) bool { return nameOf(entry) == host })
}

// nameOf returns the host of an address, which need not have a port.
func nameOf(address string) string {
	host := (&url.URL{Host: address}).Hostname()
	return strings.ToLower(strings.TrimSuffix(host, "."))
}

// registrable reports whether the public DNS could have a host.
func registrable(host string) bool {
	if _, err := netip.ParseAddr(host); err == nil {
		return false
	}
	if !strings.Contains(host, ".") {
		return false
	}
	private := []string{
		// These are reserved, or ICANN has declined to delegate them.
		".localhost", ".local", ".internal", ".test", ".home.arpa", ".home", ".corp", ".mail",
		// These are in wide private use, and the public DNS does not have them.
		".localdomain", ".lan", ".svc", ".consul",
	}
	return !slices.ContainsFunc(private, func(domain string) bool { return strings.HasSuffix(host, domain) })
}

// CheckHosts returns an *Error if an entry of a list for AllowsHost could match no request.
func CheckHosts(listed []string) error {
	for _, entry := range listed {
		if nameOf(entry) == "" || strings.ContainsAny(entry, "/*@, ") {
			return &Error{
				Came:     fmt.Sprintf("%.60q", entry),
				Expected: "whole host names, such as [paxon.example.com], without a scheme or a wildcard",
			}
		}
	}
	return nil
}
