package tobtest

import (
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// firstProposer is the first process that may lead.
func firstProposer(v seasons.Variant) process.ID { return v.Roles.ProposersOf([]process.ID{1})[0] }

// leader is the process that most processes elect now. If none is elected, it is the first proposer.
func (s *stage) leader() process.ID {
	leader := firstProposer(s.config.Variant)
	for _, p := range s.world.All() {
		if len(s.electors(p)) > len(s.electors(leader)) {
			leader = p
		}
	}
	return leader
}

// follower is the process after the leader.
func (s *stage) follower() process.ID { return s.leader()%process.ID(s.config.Processes) + 1 }

// electors are the processes that are up and elect a process now.
func (s *stage) electors(of process.ID) (all []process.ID) {
	for _, p := range s.world.All() {
		actor, up := s.world.Host(p).Actor().(*seasons.Process)
		if !up {
			continue
		}
		if leader, elected := actor.Leader(); elected && leader == of {
			all = append(all, p)
		}
	}
	return all
}

// electedBy is the time by which a run without faults has its first leader.
const electedBy = 60 * time.Millisecond

// firstLeader finds that leader by a run of its own. So a script can aim at it before it is elected.
func firstLeader(c setting, by By) process.ID {
	leader := firstProposer(c.Variant)
	_, _ = sim.Guard(func() { // The scripts repeat this run, and report a panic.
		s := newStage(c, by)
		s.start()
		s.until(electedBy, idle)
		leader = s.leader()
	})
	return leader
}
