package exposure

import (
	"context"
	"fmt"
	"net"
	"slices"
	"time"
)

// The kinds of ports, which are the values of the key trustedNetwork.
const (
	Links   = "links"
	Clients = "clients"
)

// lookupTime bounds the lookup of a name. The listener is judged again once it is bound.
const lookupTime = 2 * time.Second

// Port describes how a port is guarded.
type Port struct {
	// Kind is Links or Clients.
	Kind string
	// Protected says that the other side needs a credential.
	Protected bool
	// Trusted is the value of the key trustedNetwork.
	Trusted []string
	// Remedy tells the operator how to give the port a credential.
	Remedy string
}

// Error says that a port is open to other machines, and names both remedies.
type Error struct{ Came, Expected string }

func (e *Error) Error() string { return e.Came + ": expected " + e.Expected }

func (p Port) mayBeAnywhere() bool { return p.Protected || slices.Contains(p.Trusted, p.Kind) }

// CheckAt returns an *Error if the port must not listen at a bound address.
func (p Port) CheckAt(at net.Addr) error {
	if p.mayBeAnywhere() || !Outer(at) {
		return nil
	}
	return p.refusal(at.String())
}

// Check is CheckAt for a host:port that is not bound yet. It accepts an address that does not resolve,
// because nothing can listen there.
func (p Port) Check(address string) error {
	if p.mayBeAnywhere() || !Outer(resolve(address)) {
		return nil
	}
	return p.refusal(address)
}

func (p Port) refusal(address string) error {
	harm := "read and change everything"
	if p.Kind == Links {
		harm = "pass for a process"
	}
	return &Error{
		Came: fmt.Sprintf("no credential, so any machine that reaches %s could %s", address, harm),
		Expected: fmt.Sprintf("%s; or, if a firewall keeps strangers out, %s in trustedNetwork "+
			"(see docs/security.md)", p.Remedy, p.Kind),
	}
}

// Outer reports whether other machines may reach an address. Only an address of TCP can be such a one.
func Outer(at net.Addr) bool {
	tcp, is := at.(*net.TCPAddr)
	return is && !tcp.IP.IsLoopback()
}

// resolve returns the host at which net.Listen would bind, or nil.
func resolve(address string) net.Addr {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil
	}
	if host == "" {
		return &net.TCPAddr{}
	}
	ctx, cancel := context.WithTimeout(context.Background(), lookupTime)
	defer cancel()
	all, err := net.DefaultResolver.LookupIP(ctx, "ip", host)
	if err != nil {
		return nil
	}
	first4 := slices.IndexFunc(all, func(ip net.IP) bool { return ip.To4() != nil })
	return &net.TCPAddr{IP: all[max(first4, 0)]}
}

// CheckTrusted returns an *Error unless each word is a kind of port.
func CheckTrusted(words []string) error {
	for _, word := range words {
		if word != Links && word != Clients {
			return &Error{Came: fmt.Sprintf("%.60q", word), Expected: Links + ", " + Clients + " or both"}
		}
	}
	return nil
}
