package killboard

import (
	"cmp"
	"errors"
	"fmt"

	"paxon/conformance"
	"paxon/internal/killboard/slips"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
)

// programs are the mistakes of a program's own machine.
func programs() []Entry {
	return []Entry{
		slipped(slips.BatchUnread, "ApplyAll reads the database, and misses the writes of its batch",
			slips.Batches),
		slipped(slips.BatchOfOneTime, "all commands of a batch get the time of the first", slips.Batches),
		slipped(slips.OpenWithoutLoad, "Restore fills a cache, and Open does not", slips.Restart),
		slipped(slips.RestoreInMemory, "Restore fills a cache, and not its table", slips.Restart),
		slipped(slips.MarkAtSync, "the effects are stored at once, and the mark by Sync", slips.Restart),
		slipped(slips.NoEmptyMark, "a batch without commands stores no mark", slips.Restart),
		simulated(conformance.Flaw{
			Name: "wrapper-hides-durable", Broken: "a wrapper embeds Machine, and not Durable",
			Properties: []string{slips.Restart},
		}, slips.Wrapped()),
		inBulk(slips.ImageLacksTable, "the image lacks a table"),
		inBulk(slips.ImageSharesTable, "the image shares a table with the machine"),
		inBulk(slips.RestoreMerges, "Restore does not clear a table"),
	}
}

func slipped(s slips.Slip, broken, property string) Entry {
	flaw := conformance.Flaw{Name: string(s), Broken: broken, Properties: []string{property}}
	return simulated(flaw, slips.Program(s))
}

// simulated is an entry for machinetest.Simulate.
func simulated[M state.Machine](flaw conformance.Flaw, p machinetest.Program[M]) Entry {
	properties := map[machinetest.Mistake]string{
		machinetest.MissesBatch: slips.Batches, machinetest.ForgetsState: slips.Restart,
		machinetest.LosesMark: slips.Restart, machinetest.HidesDurable: slips.Restart,
	}
	return Entry{
		Flaw: flaw, Part: Machine, assumptions: conformance.Assumptions{Layers: []string{conformance.Seeds}},
		suite: func(a conformance.Assumptions) error {
			p := p
			p.Seeds = a.Seeds
			err := machinetest.CheckProgram(p)
			f, failed := errors.AsType[*machinetest.Failure](err)
			if !failed {
				return err
			}
			return &conformance.Failure{
				Property: cmp.Or(properties[f.Mistake], string(f.Mistake)), Layer: conformance.Seeds,
				Replay: fmt.Sprint("seed ", f.Seed), Detail: f.Detail, Tried: int(f.Seed) + 1,
			}
		},
	}
}

// inBulk is an entry for machinetest.CheckMachine. Its slip shows for two commands of some hundred.
func inBulk(s slips.Slip, broken string) Entry {
	return Entry{
		Name: string(s), Broken: broken + ", which has rows only for two of 311 commands",
		Properties: []string{rig.Imaged},
		Part:       Machine, assumptions: conformance.Assumptions{Layers: []string{conformance.Script}},
		suite: func(conformance.Assumptions) error {
			if err := slips.CheckList(s, slips.List(0, 300)); err != nil {
				return &conformance.Failure{
					Property: rig.Imaged, Layer: conformance.Script, Replay: "the list of the flaw",
					Detail: err.Error(), Tried: 1,
				}
			}
			return nil
		},
	}
}
