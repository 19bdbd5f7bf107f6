package brokenmachine

import (
	"paxon/conformance"
	"paxon/machine/machinetest/rig"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// Part is a broken replica.
type Part struct {
	conformance.Flaw
	Change rig.Change
}

// Variant is the variant that the part is meant for.
func (p Part) Variant() seasons.Variant {
	if !p.Change.Liars {
		return seasons.Paxos()
	}
	v, err := catalog.ByName("byzantine+fall")
	if err != nil {
		panic(err)
	}
	return v
}

func part(name, broken, source string, wrap func(*rig.Replica, *rig.Parts), properties ...string) Part {
	return Part{
		conformance.Flaw{Name: name, Broken: broken, Source: source, Properties: properties},
		rig.Change{Parts: wrap},
	}
}

// Parts lists the broken replicas. Each is meant for its Variant.
func Parts() []Part {
	forgets := part("image-forgets-promises", "an image replaces the registers as well", "trap A3",
		forgetsPromises, rig.Same, sim.TotalOrder, sim.ConsensusAgreement,
		sim.ReadWriteCommit, sim.WriteCommit)
	forgets.Change.Variant = replaceable
	goesOn := part("survey-ignores-change", "a read does not begin again when the members change", "",
		nil, rig.Latest)
	goesOn.Change.Whole, goesOn.Change.Edits = unsubscribed, true
	credulous := part("image-believes-one", "an image is installed on the word of one replica", "",
		nil, rig.Imaged)
	credulous.Change.Whole, credulous.Change.Liars = believesOne, true
	return append([]Part{
		part("image-older-clients", "an image has the clients and sessions of the image before it", "trap A2",
			olderClients, rig.Imaged),
		forgets,
		part("image-renames", "a command goes out again when an image has forgotten its client", "trap A9",
			renames, rig.Once),
		part("install-not-forced", "a fetched image is installed before it is durable", "",
			notForced, rig.Imaged),
		part("truncates-before-image", "the history is dropped while its image is still being written", "",
			truncatesEarly, rig.Imaged),
		part("results-by-memory", "one process drops results for lack of memory", "trap A7",
			resultsByMemory, rig.Same),
		part("mark-apart", "a Durable machine stores its mark after the effects", "",
			markApart, rig.Once, rig.Same),
		part("waits-for-absent", "the history stays until all processes have it", "",
			waitsForAbsent, rig.Alone),
		part("reads-unapplied", "a read does not wait for the applier", "", readsUnapplied, rig.Latest),
		goesOn, credulous,
	}, append(terms(), stewards()...)...)
}

// unsubscribed hides the configurations from the reads, which then hear of no change.
func unsubscribed(v seasons.Variant) seasons.Variant {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		h.Configurations = nil
		return sound(h, parts)
	}
	return v
}

func renames(r *rig.Replica, p *rig.Parts) {
	broadcast := p.Broadcast
	p.Broadcast = func(payload []byte, done func(tob.Outcome)) tob.Outcome {
		return broadcast(payload, func(o tob.Outcome) {
			if o.Status != tob.Expired || r.Part().TOB().Broadcast(payload, done).Status != tob.Pending {
				done(o)
			}
		})
	}
}

func resultsByMemory(r *rig.Replica, p *rig.Parts) {
	if r.Self() == 2 {
		p.Limits.ReplyBytes = 0
	}
}

func markApart(_ *rig.Replica, p *rig.Parts) {
	write, mark := p.Write, ""
	if p.Disk != nil {
		for _, f := range p.Disk.Stored {
			mark = f.Data.Mark
		}
	}
	p.Write = func(d rig.Data) {
		write(rig.Data{Ledger: d.Ledger, Mark: mark})
		write(d)
		mark = d.Mark
	}
}

func readsUnapplied(_ *rig.Replica, p *rig.Parts) {
	survey := p.Survey
	p.Survey = func(done func(register.Instance)) { survey(func(register.Instance) { done(1) }) }
}

func waitsForAbsent(r *rig.Replica, _ *rig.Parts) {
	t := r.Part().TOB()
	beginner, _ := t.History.(tob.Beginner)
	t.History = patientHistory{t.History, beginner, t.Slowest}
}

type patientHistory struct {
	tob.History
	tob.Beginner
	slowest func() (process.ID, register.Instance)
}

func (h patientHistory) Truncate(below register.Instance) {
	_, stable := h.slowest()
	h.History.Truncate(min(below, stable))
}
