package torture

import (
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/links"
	"paxon/process"
)

// Network breaks the links between the processes of a round. Several goroutines may call its methods at
// once. Each method returns a function that undoes it. A link that was broken several times works once all
// of that is undone.
type Network interface {
	// Cut breaks a link. Messages are lost, or if hold is true they arrive once the link is mended.
	Cut(from, to process.ID, hold bool) (mend func() error, err error)
	// Delay makes all messages on a link arrive later by d.
	Delay(from, to process.ID, d time.Duration) (mend func() error, err error)
}

// Proxies are the Network of TCP proxies between processes. A connection carries messages in both
// directions, and each direction is a link of its own: its bytes can be dropped, held or delayed. A
// connection that has lost bytes ends when the link is mended.
type Proxies struct {
	links *links.Links
	rate  bandwidth.Rate // See Limit.
}

// NewProxies returns Proxies without any link.
func NewProxies() *Proxies { return &Proxies{links: links.NewShallow()} }

// Limit gives each process an uplink and a downlink of so many bits a second. Call it before Add. A round on
// such proxies has long messages, and judges TT9 and TT10.
func (n *Proxies) Limit(bits int64) { n.rate = bandwidth.Rate(bits) }

// Add starts the proxy for connections that a process dials to another one, which listens at an address. It
// returns the address to dial instead. Do not call it after Close.
func (n *Proxies) Add(from, to process.ID, listens string) (string, error) {
	return n.links.Add(n.limited(from), n.limited(to), listens, 0)
}

// Share starts one proxy at which all processes with lower ids dial a process, because an edit gives all the
// same address. Their links to it then break together.
func (n *Proxies) Share(to process.ID, listens string) (string, error) {
	return n.links.AddShared(n.limited(to), listens, nil, nil)
}

// limited gives a process its rate, and returns its number on the links.
func (n *Proxies) limited(id process.ID) int {
	if n.rate > 0 {
		n.links.Limit(int(id), int64(n.rate))
	}
	return int(id)
}

// Abandon breaks all connections, and all later ones at once. The ports stay taken until Close.
func (n *Proxies) Abandon() { n.links.Abandon() }

// Close breaks all connections and returns once all proxies have ended.
func (n *Proxies) Close() { n.links.Close() }

// Cut implements Network.
func (n *Proxies) Cut(from, to process.ID, hold bool) (func() error, error) {
	return sure(n.links.Cut(int(from), int(to), hold)), nil
}

// Delay implements Network. Several delays add up.
func (n *Proxies) Delay(from, to process.ID, d time.Duration) (func() error, error) {
	return sure(n.links.Delay(int(from), int(to), d)), nil
}

// sure is a mend that cannot fail.
func sure(mend func()) func() error {
	return func() error {
		mend()
		return nil
	}
}
