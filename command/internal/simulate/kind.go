package simulate

import (
	"hash/fnv"
	"sync"
	"time"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/tooling/stage"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/sim"
)

// Kind is a kind of run.
type Kind struct {
	Variant   seasons.Variant
	Processes int
	Part      sim.Part
	// EditMarks lists the marks of edits that the runs must make.
	EditMarks []sim.EditMark
	// LieMarks lists the marks of the Byzantine variants that they must make.
	LieMarks []sim.LieMark
	// FailoverMarks lists the marks of failover that they must make.
	FailoverMarks []sim.FailoverMark
	// Do does the run of a seed, which determines it. Calls may overlap.
	Do func(seed uint64, coverage bool) Result
	// Verdict is Do without the search for a shorter run, and so without Result.Log. It is nil if Do has no
	// such search.
	Verdict func(seed uint64, coverage bool) Result
	// Trace does what Do does, and writes a trace. It is nil for registers and consensus alone.
	Trace func(seed uint64, coverage bool, trace *sim.Trace) Result
}

// Result is what one run showed.
type Result struct {
	Violation *sim.Violation // Nil if all properties held.
	Log       string         // The last events, if a part alone violates a property.
	Steps     uint64         // Events that happened.
	Received  uint64         // Messages that processes received.
	Delivered uint64         // Messages that total order broadcast delivered, each counted once.
	Batches   uint64         // In how many instances.
	Marks     sim.Marks      // Zero without coverage.
	Machine   sim.MachineMarks
	Edits     sim.EditMarks
	Lies      sim.LieMarks
	Memory    sim.MemoryMarks
	Failover  sim.FailoverMarks
	Checked   string        // As in sim.Result.
	Sent      string        // Likewise. It is empty for CASPaxos.
	Late      time.Duration // Likewise.
}

// Broadcast is runs of total order broadcast.
func Broadcast(c sim.Config) Kind {
	memories := sync.Pool{New: func() any { return new(sim.Memory) }}
	return whole(c, sim.OfBroadcast, func(c sim.Config, seed uint64, trace *sim.Trace) sim.Result {
		memory, ok := memories.Get().(*sim.Memory)
		if !ok {
			panic("simulate: the pool of memories holds something else")
		}
		defer memories.Put(memory)
		return memory.Run(c, seed, trace)
	})
}

// Machine is runs of a replicated machine on a variant. The change may break it on purpose.
func Machine(c sim.Config, change rig.Change) Kind {
	return whole(c, sim.OfMachine, func(c sim.Config, seed uint64, trace *sim.Trace) sim.Result {
		return machinetest.Hunt(c, change, seed, trace)
	})
}

// whole is runs of a whole composition.
func whole(c sim.Config, part sim.Part, do func(sim.Config, uint64, *sim.Trace) sim.Result) Kind {
	run := func(seed uint64, coverage bool, trace *sim.Trace) Result {
		run := c
		run.Coverage = coverage
		r := do(run, seed, trace)
		return Result{
			Violation: r.Violation, Steps: r.Steps, Received: r.Received,
			Delivered: uint64(r.Delivered), Batches: uint64(r.Batches), Marks: r.Marks, Machine: r.Machine,
			Edits: r.Edits, Lies: r.Lies, Memory: r.Memory, Failover: r.Failover, Checked: r.Checked,
			Sent: r.Sent, Late: r.Late,
		}
	}
	return Kind{
		Variant: c.Variant, Processes: c.Processes, Part: part, Trace: run,
		EditMarks: sim.SometimesInEdits(c, part), LieMarks: sim.SometimesWithLiars(c, part),
		FailoverMarks: sim.SometimesInFailover(c, part),
		Do:            func(seed uint64, coverage bool) Result { return run(seed, coverage, nil) },
	}
}

// Consensus is runs of a variant's consensus over its registers, with some shared disks if it has
// those.
func Consensus(v seasons.Variant, processes, disks int) Kind {
	hunt := func(a conformance.Assumptions, seed uint64, coverage bool) stage.Outcome {
		return consensustest.Hunt(consensustest.Of(v), registertest.Of(v), a, seed, coverage)
	}
	return alone(v, processes, disks, sim.OfConsensus, hunt)
}

// Registers is runs of a variant's registers, with some shared disks if it has those.
func Registers(v seasons.Variant, processes, disks int) Kind {
	hunt := func(a conformance.Assumptions, seed uint64, coverage bool) stage.Outcome {
		return registertest.Hunt(registertest.Of(v), a, seed, coverage)
	}
	return alone(v, processes, disks, sim.OfRegister, hunt)
}

// alone is runs of one part of a variant.
func alone(
	v seasons.Variant, processes, disks int, part sim.Part,
	hunt func(a conformance.Assumptions, seed uint64, coverage bool) stage.Outcome,
) Kind {
	runs := func(unminimised bool) func(seed uint64, coverage bool) Result {
		a := registertest.Assumptions(v, processes, disks)
		a.Unminimised = unminimised
		return func(seed uint64, coverage bool) Result { return result(hunt(a, salted(seed, v), coverage)) }
	}
	return Kind{Variant: v, Processes: processes, Part: part, Do: runs(false), Verdict: runs(true)}
}

// CASPaxos is runs of CASPaxos on the registers of plain Paxos, with so many acceptors to begin with at
// most.
func CASPaxos(processes int) Kind {
	a := conformance.CrashRecovery()
	a.Processes = processes
	run := func(seed uint64, coverage bool, trace *sim.Trace) Result {
		hunt := caspaxostest.Hunt
		if coverage {
			hunt = caspaxostest.Cover
		}
		o := hunt(caspaxostest.Ours, a, seed, trace)
		r := Result{Steps: o.Events, Received: o.Received, Marks: o.Marks, Checked: o.Checked}
		if len(o.Failures) > 0 {
			f := o.Failures[0]
			r.Violation = &sim.Violation{Property: f.Property, Detail: f.Detail, At: o.Time}
		}
		return r
	}
	return Kind{
		Variant: seasons.Paxos(), Processes: processes, Part: sim.OfCASPaxos, Trace: run,
		Do: func(seed uint64, coverage bool) Result { return run(seed, coverage, nil) },
	}
}

// salted makes of a seed another for each variant: those that differ above the part would do the
// same runs of it otherwise.
func salted(seed uint64, v seasons.Variant) uint64 {
	h := fnv.New64a()
	_, _ = h.Write([]byte(v.Name)) // It never fails.
	return seed ^ h.Sum64()
}

func result(o stage.Outcome) Result {
	return Result{
		Violation: o.Violation, Log: o.Log, Steps: o.Events, Received: o.Received, Marks: o.Marks,
		Memory: o.Memory, Checked: o.Checked, Sent: o.Sent,
	}
}
