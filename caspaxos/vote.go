package caspaxos

// A newcomer earns its vote by copying the registers. A configuration names only the process, which may
// have lost its storage since. So the storage itself records the end of the copy, in Standing.Joined. The
// record is durable before the Caught that lets a driver give the vote. A process that is given a vote
// without the record has therefore lost its storage, and perhaps promises and values with it.
//
// Such a process takes over no configuration in which it is an acceptor. It stays in an earlier epoch, and
// so refuses all requests. The others go on as if it were down, and can remove it.
//
// A stale member may teach it the epoch in which it was a learner. It cannot finish a second copy once the
// next epoch is in force, because no prepare quorum serves the old one. Until then, the host must refuse
// it: the quorums of the two copies share a process, which has met the first storage.

// Unearned returns the newest epoch whose vote this process has refused, because its storage has not
// finished the copy of the registers. The process then neither votes nor proposes, and must be replaced.
// The epoch is 0 if no vote was refused since the start, or if the process was removed afterwards.
func (p *CASPaxos) Unearned() (epoch uint64) { return p.unearned }

// votes reports whether this process is an acceptor. Requests of its own epoch may reach one that is not:
// each process makes the first configuration from its own settings.
func (p *CASPaxos) votes() bool { return has(p.acceptors, p.self) || p.votesUnnamed() }

// earned reports whether this storage may vote in a newer configuration. It may if it votes already, or
// if it has finished the copy that its own configuration asks for. Two things void both reasons:
//
//   - The storage has refused a vote before, so it is known to lack what this process once had.
//   - The newer configuration has the process as a learner since another epoch. The process was then removed
//     and added again, and this storage has missed that. The vote rests on a copy that it has never made.
func (p *CASPaxos) earned(c Configuration) bool {
	if !p.demandsCopy {
		return true
	}
	since := p.standing.Configuration.learner(p.self)
	finished := since != 0 && since == p.standing.Joined
	begunAgain := c.learner(p.self) != 0 && c.learner(p.self) != since
	if p.unearned != 0 || begunAgain {
		return false
	}
	return p.votes() || finished
}

// refuseVote notes that a configuration has a vote which this storage has not earned. It ends what the
// process has begun in its own epoch, where nothing can complete any more.
func (p *CASPaxos) refuseVote(c Configuration) {
	known := p.unearned != 0
	p.unearned = c.Epoch
	if known {
		return
	}
	if p.parts.Unearned != nil {
		p.parts.Unearned(c.Epoch)
	}
	p.unpull()
	p.looks.again(p)
	p.unlist()
	p.restartAll()
	p.collector.rest()
	p.driver.configured()
}
