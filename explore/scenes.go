package explore

import (
	"slices"

	"paxon/machine/replica"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Scene is a situation of a replicated machine, from which a search tries every schedule of a few calls.
// explore/setting/README.md describes each one.
type Scene struct {
	Name string

	prologue []Act
	calls    calls
	lost     loss // After the prologue.
	// subject is the only process that crashes, and whose jobs beside the event loop take time.
	subject process.ID
	clients int // Replaces tob.Limits.Clients, unless it is 0.
	marks   facts
	// version gives each start of a process its version. It is nil unless the scene has terms and time.
	version func(h seasons.Host) uint32
}

// restarts reports whether a process starts again in the prologue.
func (s Scene) restarts() bool {
	return slices.ContainsFunc(s.prologue, func(a Act) bool { return a.Start })
}

type (
	calls = [MachineProcesses][]Call
	facts = []process.Fact
)

// away is the process that misses commands. It gets its images from p2, because p1 leads.
const away process.ID = 3

// Scenes lists all scenes.
func Scenes() []Scene { return slices.Concat(ofHistory(), ofTransfer(), ofInstall(), ofTerms()) }

// opened is a script after which all have applied the opening of a session, and saved their machines.
func opened() []Act {
	started := []Act{{Process: 1, Lost: all}} // The subject opens its machine.
	return slices.Concat(started, acts(nil, openSession(), 1), acts(all, tick(), 1, 2, 3))
}

// missed is a script in which p1 and p2 apply the session's command. Then some drop their history, and p3
// hears that p2 has done so.
func missed(dropping ...process.ID) []Act {
	return slices.Concat(acts(apart(away), attempt(), 1), acts(all, tick(), dropping...),
		acts(apart(1), tick(), 2))
}

// quiet loses each REPORT.
func quiet() loss { return only[replica.Report](all) }

// beforeFetch loses each REPORT of a process that has fetched nothing. A lender adds up the bytes between two
// REPORTs, so two that arrive in turn would make states without end.
func beforeFetch(_, _ process.ID, m process.Message) bool {
	r, reports := m.(replica.Report)
	return reports && r.Fetched == 0
}

// unordered loses the messages of the registers and the broadcast from and to a process.
func unordered(p process.ID) loss {
	return either(only[register.Message](apart(p)), only[tob.Message](apart(p)))
}

// beyond loses the READs and WRITEs after an instance. A leader proposes each duplicate of a forgotten
// client's FORWARD, so instances would never end.
func beyond(last uint64) loss {
	return func(_, _ process.ID, m process.Message) bool {
		return BroadcastBounds{Rounds: 1, Instances: last}.beyond(m)
	}
}

// ofHistory are the scenes without a transfer.
func ofHistory() []Scene {
	lost := either(apart(away), quiet())
	return []Scene{{
		Name: "save", subject: 2, prologue: opened(), lost: lost,
		calls: calls{{attempt(), submit("a")}, {tick(), tick()}},
		marks: facts{truncated},
	}, {
		Name: "retry", subject: 1, prologue: opened(), lost: lost,
		calls: calls{{attempt(), tick()}, {attempt()}},
		marks: facts{truncated, sim.CommandRepeated},
	}}
}

// ofTransfer are the scenes about the way of an image.
func ofTransfer() []Scene {
	behind := slices.Concat(opened(), missed(1, 2))
	emptied := slices.Concat(opened(), acts(nil, attempt(), 1), acts(all, tick(), 1, 2, 3), []Act{{
		Process: away, Do: func(h *Host) { replicatedOf(h).empty() }, Crash: true, Start: true, Lost: quiet(),
	}})
	fetching := calls{nil, {tick()}, {tick(), giveUp(), tick()}}
	unheard := either(apart(1), only[replica.Report](deaf(2)))
	return []Scene{{
		Name: "whole", subject: away, prologue: opened(),
		lost:  either(unordered(away), only[replica.Report](apart(1))),
		calls: calls{{attempt()}, {tick(), tick()}, {tick()}},
		marks: facts{sim.ImageWritten, truncated, sim.ImageFetched, sim.ImageInstalled, sim.ImageRestored},
	}, {
		Name: "fetch", subject: away, prologue: behind, lost: unheard, calls: fetching,
		marks: facts{sim.FetchFailed, sim.ImageFetched, sim.ImageInstalled, sim.ImageRestored},
	}, {
		Name: "emptied", subject: away, prologue: emptied, lost: unheard, calls: fetching,
		marks: facts{sim.FetchFailed, sim.ImageFetched, sim.ImageRestored},
	}, {
		Name: "damaged", subject: away, prologue: behind, lost: either(apart(1), quiet()),
		calls: calls{nil, {damage()}, {tick(), damage()}},
		marks: facts{sim.ImageDamaged, sim.FetchFailed, sim.ImageWritten, sim.ImageRestored},
	}, {
		Name: "lend", subject: 2, prologue: slices.Concat(behind, acts(apart(away), submit("a"), 1)),
		lost:  either(apart(1), beforeFetch),
		calls: calls{nil, {tick(), tick()}, {tick(), tick()}},
		marks: facts{sim.ImageWritten, truncated, sim.ImageRestored},
	}}
}

// ofInstall are the scenes about the broadcast of a process that installs an image.
func ofInstall() []Scene {
	behind := slices.Concat(opened(), missed(1, 2))
	forwarded := slices.Concat(opened(), acts(deaf(away), submit("w"), away), missed(1, 2))
	lost := either(quiet(), unordered(2))
	return []Scene{{
		Name: "resume", subject: away, prologue: behind, lost: lost,
		calls: calls{nil, nil, {tick(), attempt()}},
		marks: facts{sim.ImageInstalled, sim.CommandRepeated},
	}, {
		Name: "waiting", subject: away, prologue: forwarded, lost: lost,
		calls: calls{nil, nil, {tick(), submit("a")}},
		marks: facts{sim.ImageInstalled, sim.CommandSkipped},
	}, {
		Name: "forgotten", subject: away, prologue: forwarded, lost: either(lost, beyond(5)), clients: 1,
		calls: calls{nil, nil, {tick(), submit("a")}},
		marks: facts{sim.ImageInstalled, sim.CommandUnknown},
	}, {
		Name: "promise", subject: away, lost: either(apart(1), quiet()),
		prologue: slices.Concat(behind, acts(either(apart(2), only[tob.Decision](all)), submit("a"), 1),
			acts(all, elect(2), 2)),
		calls: calls{nil, {submit("b")}, {tick()}},
		marks: facts{sim.ImageInstalled},
	}, {
		Name: "overtaken", subject: away, lost: either(quiet(), only[beat](deaf(2))),
		prologue: slices.Concat(opened(), missed(2), acts(apart(away), submit("a"), 1)),
		calls:    calls{{heartbeat()}, nil, {tick()}},
		marks:    facts{sim.ImageInstalled},
	}}
}

// ofTerms are the scenes with terms, versions and the agreed time.
func ofTerms() []Scene {
	const doubt = 5 // After one more tick without a word of the holder, a candidate claims the next term.
	unheard := either(quiet(), only[replica.Stance](all))
	doubting := slices.Concat(opened(), acts(unheard, campaign(), away, 2),
		slices.Repeat(acts(unheard, tick(), 2), doubt))
	upgraded := func(h seasons.Host) uint32 {
		if h.Net.Self() == away && h.Incarnation <= 1 {
			return 1
		}
		return 2
	}
	return []Scene{{
		Name: "term", subject: 2, prologue: doubting, lost: either(unheard, deaf(away)),
		calls:   calls{nil, {tick()}, {submitInTerm("a")}},
		marks:   facts{termBegun, appliedInTerm},
		version: func(seasons.Host) uint32 { return 1 },
	}, {
		Name: "upgrade", subject: away, prologue: slices.Concat(opened(), acts(quiet(), tick(), 1)),
		lost:    either(quiet(), unordered(2), only[replica.Stance](either(deaf(2), deaf(away)))),
		calls:   calls{{submit("a")}, {tick()}},
		version: upgraded,
	}}
}
