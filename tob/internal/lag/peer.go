package lag

import (
	"time"

	"paxon/register"
)

// Heartbeat is the numbers of one regular heartbeat. It judges one of its two ends beside the other.
type Heartbeat struct {
	Next      register.Instance // The nextBatch of the process that is judged.
	Goal      register.Instance // That of the other one.
	Allowance register.Instance // The lag in instances that full links explain.
	Fed       bool              // The process that is judged has a feed of old instances.
	Leads     bool              // This process leads.

	// Only Throttle.Heard needs these.
	Durable, GoalDurable register.Instance // The checkpoints of the two: all instances below are fsynced.
	Pulled               bool              // A PULL has begun the feed.
	Now                  time.Duration
}

// Peer is the lag of another process behind this one. Its zero value is a peer that was not heard yet.
type Peer struct {
	meter   meter
	trend   trend
	catchUp catchUp
}

// FollowPace takes a heartbeat of the peer for Pace.
func (p *Peer) FollowPace(h Heartbeat) { p.meter.follow(h.Next, h.Goal-h.Allowance, h.Fed, false) }

// FollowTrend takes one for Lag. A WRITE passes at most so many hops on its way to the peer.
func (p *Peer) FollowTrend(h Heartbeat, hops int) { p.trend.follow(h.Next, h.Goal, hops) }

// ResetPace makes the peer show its pace anew, as it must in a new configuration.
func (p *Peer) ResetPace() { p.meter = meter{} }

// Reset also forgets its Lag, because the peer may have been away.
func (p *Peer) Reset() { p.meter, p.trend = meter{}, trend{} }

// Pace is Behind or Abreast.
func (p *Peer) Pace() Pace { return p.meter.pace }

// Lag is in heartbeats. Grows says that the last one has shown deliveries, and a lag that has grown.
func (p *Peer) Lag() (beats int, grows bool) { return p.trend.lag(), p.trend.grows }

// Rest is how the leader should rest for the peer.
func (p *Peer) Rest() Rest { return p.catchUp.rest() }

// HasHadRests reports whether the leader has rested during the peer's present catch-up.
func (p *Peer) HasHadRests() bool { return p.catchUp.throttled > 0 }

// CatchesUp reports whether the peer has returned, has begun to deliver, and is still Behind.
func (p *Peer) CatchesUp() bool { return p.catchUp.state == moving && p.Pace() == Behind }

// KeepsUp reports whether the peer has caught up since its last return, and at worst trails.
func (p *Peer) KeepsUp() bool { return p.catchUp.state == caughtUp && p.trend.lag() < trailBeats }
