package redis

import (
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// Stats are the counts of a server since its start.
type Stats struct {
	// Commands has the commands that clients have sent, by name in lower case. All others count as "unknown".
	Commands map[string]CommandStats
	// Errors counts the answers that are errors, by their first word.
	Errors map[string]uint64
	// Refusals counts by reason: max_clients, tls, password, http, protocol, memory, stalled and pipeline.
	Refusals map[string]uint64
	// Transactions counts EXEC by outcome: committed, watch_failed and failed.
	Transactions map[string]uint64
	// Connections are open now, of MaxConnections. Accepted counts all that were opened.
	Connections, MaxConnections int
	Accepted                    uint64
}

// CommandStats are the counts of one command.
type CommandStats struct {
	Calls uint64
	// Timed of the calls were not queued in a transaction. They took Total together, from the begin of their
	// batch to their answer. Within has how many of them took at most some times.
	Timed  uint64
	Total  time.Duration
	Within map[time.Duration]uint64
}

// The times of CommandStats.Within double from firstBucket, up to 6.5 s.
const (
	firstBucket = 100 * time.Microsecond
	buckets     = 17
)

// usage counts the calls of a command.
type usage struct {
	untimed atomic.Uint64
	total   atomic.Int64
	buckets [buckets + 1]atomic.Uint64 // The last one has all slower calls.
}

func (u *usage) add(took time.Duration) {
	i := 0
	for i < buckets && took > firstBucket<<i {
		i++
	}
	u.buckets[i].Add(1)
	u.total.Add(int64(took))
}

// report adds the counts under a name, if there was a call.
func (u *usage) report(to map[string]CommandStats, name string) {
	s := CommandStats{Total: time.Duration(u.total.Load()), Within: map[time.Duration]uint64{}}
	for i := range u.buckets {
		if s.Timed += u.buckets[i].Load(); i < buckets {
			s.Within[firstBucket<<i] = s.Timed
		}
	}
	if s.Calls = s.Timed + u.untimed.Load(); s.Calls > 0 {
		to[name] = s
	}
}

// refusal is why the server has refused a client.
type refusal int

const (
	refusedFull refusal = iota
	refusedTLS
	refusedPassword
	refusedHTTP
	refusedProtocol
	refusedMemory
	refusedStalled
	refusedPipeline
	refusals
)

func (r refusal) String() string {
	return [refusals]string{
		"max_clients", "tls", "password", "http", "protocol", "memory", "stalled", "pipeline",
	}[r]
}

const codes = 11

// errorCodes are the first words of errors. Any other counts as the first.
func errorCodes() [codes]string {
	return [codes]string{
		"ERR", "WRONGTYPE", "UNKNOWN", "TRYAGAIN", "EXECABORT", "CROSSSLOT", "NOAUTH", "WRONGPASS", "NOPROTO",
		"OOM", "MISCONF",
	}
}

// counts are those of a server that belong to no command.
type counts struct {
	unknown  usage
	errors   [codes]atomic.Uint64
	refusals [refusals]atomic.Uint64
	warned   [refusals]atomic.Int64 // When each was last logged, in seconds since 1970.

	committed, watchFailed, failed atomic.Uint64 // Transactions.
}

func (n *counts) refused(why refusal) { n.refusals[why].Add(1) }

// answered counts a call. The error is its answer, or nil.
func (n *counts) answered(c *call, err error) {
	u := &n.unknown
	if c.command != nil {
		u = c.command.usage
	}
	if c.began.IsZero() {
		u.untimed.Add(1)
	} else {
		u.add(time.Since(c.began))
	}
	if err == nil {
		return
	}
	if c.transaction != nil {
		n.failed.Add(1)
	}
	code, _, _ := strings.Cut(err.Error(), " ")
	all := errorCodes()
	n.errors[max(slices.Index(all[:], code), 0)].Add(1)
}

func (n *counts) transactions() map[string]uint64 {
	return map[string]uint64{
		"committed": n.committed.Load(), "watch_failed": n.watchFailed.Load(), "failed": n.failed.Load(),
	}
}

// Stats returns the counts of the server.
func (s *Server) Stats() Stats {
	all := Stats{
		Commands: map[string]CommandStats{}, Errors: map[string]uint64{}, Refusals: map[string]uint64{},
		Transactions: s.counts.transactions(), Accepted: uint64(s.ids.Load()),
		Connections: s.connected(), MaxConnections: s.config.Limits.Connections,
	}
	s.counts.unknown.report(all.Commands, "unknown")
	for _, d := range s.commands {
		d.usage.report(all.Commands, d.name)
		for _, sub := range d.subs {
			sub.usage.report(all.Commands, sub.name)
		}
	}
	for i, code := range errorCodes() {
		all.Errors[code] = s.counts.errors[i].Load()
	}
	for why := range refusals {
		all.Refusals[why.String()] = s.counts.refusals[why].Load()
	}
	return all
}
