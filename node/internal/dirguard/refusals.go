package dirguard

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"paxon/internal/ids"
	"paxon/node/link"
	"paxon/process"
	"paxon/tob/members"
)

const (
	stopsManual       = `"The process stops, or does not start" in docs/log-messages.md`
	twoClustersManual = `"Two clusters of one name" in docs/recovery.md`
)

// HandleRefusal takes a refusal for the directory or the removal of this process. It reports whether the
// process must leave as a removed one. It runs on the event loop.
//
// The table under "A refused process" in node/README.md has the rules. Function believes decides
// whether the process stops. The cases here decide how, and whether its directory is barred.
func (g *Guard) HandleRefusal(e *link.RefusedError, hasData bool) (removed bool) {
	if g.Stopped.Err() != nil {
		return false
	}
	if !g.believes(e, hasData) {
		g.doubt(e)
		return false
	}
	// A founder that the peer knows by another directory may found the cluster a second time. Where peers may
	// lie, the word of one bars no directory.
	foundsAgain := !g.Joins && e.Unknown && g.Liars == 0
	// A sole founder is its own majority, so it can decide at any moment once it has founded.
	mayHaveDecided := !g.AwaitsFounding() && (hasData || g.Sole)
	peerDirectory, _ := g.Storage.Seen(e.Peer)
	neverMet := peerDirectory == ""
	peerHasOwnCluster := e.Quorate && (e.Removed || neverMet)
	switch {
	case foundsAgain && mayHaveDecided && (g.alone() || peerHasOwnCluster):
		g.barFounder(e, hasBegunSecondCluster)
	case foundsAgain && g.AwaitsFounding() && g.alone() && g.Recovers:
		// Also if it was removed, because its next start may hear no member.
		g.barFounder(e, couldBeginSecondCluster)
	case e.Removed && !e.Foreign:
		return true // The own cluster has removed this process.
	case foundsAgain && g.alone() && g.Recovers: // Without stable storage, each start is a first one.
		g.barFounder(e, couldBeginSecondCluster)
	default:
		g.Accused(e.Peer, e)
	}
	return false
}

// barFounder stops a founder that a peer has refused, and bars its directory.
func (g *Guard) barFounder(e *link.RefusedError, finding string) {
	err := fmt.Errorf("node: %v %s %q beside that of %v: %w", g.Self, finding, g.Cluster, e.Peer, e)
	g.bar(&LostDirectoryError{Directory: g.Storage.Directory(), Err: err}, nil)
}

// Directories returns the directory of this process, and of each one that it has ever met or been told of.
func (g *Guard) Directories() map[process.ID]string {
	all := map[process.ID]string{g.Self: g.Storage.Directory()}
	maps.Insert(all, g.Storage.Directories())
	return all
}

// alone reports whether this process has never talked to a peer.
func (g *Guard) alone() bool { return len(g.Directories()) == 1 }

// believes reports whether a refusal for its directory or its removal must stop this process. A leftover of
// an earlier cluster of the same name refuses in the same words, so the word of one peer is not always
// enough. The cases follow the rows of the table that HandleRefusal cites. It runs on the event loop.
func (g *Guard) believes(e *link.RefusedError, hasData bool) bool {
	voters := *g.voters.Load()
	votersMet := g.met(voters)
	peerDirectory, _ := g.Storage.Seen(e.Peer)
	sameDirectories := peerDirectory != "" && !e.Foreign
	switch {
	case g.alone():
		return true // A sole founder is its own majority, also on an empty disk.
	case votersMet < process.Majority(len(voters)):
		return true // No quorum has worked with this directory.
	case !hasData && votersMet < len(voters):
		return true // A majority may have lost its disks. A voter that was not met then has the only data.
	case sameDirectories:
		return true // The two have talked before, so they are of one cluster.
	case e.Foreign && g.Quorate():
		return false // Two quorums that disown each other both go on.
	}
	return e.Quorate // A leftover without a quorum must not stop a cluster that works.
}

// doubt logs the refusal of a peer that is not believed, once for each peer. It runs on the event loop.
func (g *Guard) doubt(e *link.RefusedError) {
	if slices.Contains(g.doubted, e.Peer) || len(g.doubted) >= members.MaxID {
		return
	}
	g.doubted = append(g.doubted, e.Peer)
	g.Log.WithField("peer", e.Peer.String()).WithField("address", e.Address).Error(
		"a peer seems to be of another cluster of this name: this process goes on: keep all " +
			"directories, and see " + twoClustersManual)
}

// met counts the voters that this process has ever agreed to talk to, and itself if it is one.
func (g *Guard) met(voters []process.ID) int {
	return len(ids.Those(voters, func(p process.ID) bool {
		_, last := g.Storage.Seen(p)
		return p == g.Self || last.Incarnation > 0
	}))
}

// SetVoters tells the voters of the newest configuration.
func (g *Guard) SetVoters(voters []process.ID) { g.voters.Store(&voters) }

// Quorate reports whether this process is connected to a majority of the voters. Unlike a known leader, that
// outlasts an election. It is safe for concurrent use.
func (g *Guard) Quorate() bool {
	voters := g.voters.Load()
	if voters == nil {
		return false
	}
	peers := g.Peers()
	absent := func(p process.ID) bool { return p != g.Self && !peers[p].Connected }
	return len(slices.DeleteFunc(slices.Clone(*voters), absent)) >= process.Majority(len(*voters))
}

// Accused notes that a peer says that this process has lost its directory. The process stops once more
// peers have said so than may lie.
func (g *Guard) Accused(by process.ID, reason error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	_, repeated := g.accusers[by]
	if g.accusers[by] = reason; len(g.accusers) <= g.Liars {
		if !repeated {
			g.Log.WithError(reason).WithField("peer", by.String()).Warn(
				"a peer says that this process has lost its directory: it goes on, because the peer may lie")
		}
		return
	}
	if g.Liars > 0 {
		var all []error
		for _, p := range slices.Sorted(maps.Keys(g.accusers)) {
			all = append(all, g.accusers[p])
		}
		reason = errors.Join(all...)
	}
	g.Lost(reason)
}

// Lost stops the process with a *LostDirectoryError, in the next iteration of the event loop.
func (g *Guard) Lost(reason error) {
	g.Post(func() { g.Fail(&LostDirectoryError{Directory: g.Storage.Directory(), Err: reason}) })
}
