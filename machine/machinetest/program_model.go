package machinetest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"

	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
	"paxon/process"
)

// reading is a linearizable read of the program.
type reading struct {
	after         int // It has seen so many commands.
	input, output any
}

func (r *run) read(p process.ID, dice uint64) {
	c := r.cluster
	c.at(p, func(replica *rig.Replica) {
		if replica.Read(func() {
			c.waiting[replica]--
			r.guard(p, func() *finding {
				m := r.seen(p)
				input, output := r.Read(rand.New(rand.NewPCG(dice, 1)), m.Machine)
				r.reads = append(r.reads, reading{m.applied, input, output})
				r.tell(p, "reads %v → %v", readable(input), readable(output))
				return nil
			})
		}) {
			c.waiting[replica]++
		}
	})
}

// readable shows bytes as text.
func readable(v any) any {
	if b, ok := v.([]byte); ok {
		return lazy(b)
	}
	return v
}

// history lists the commands and reads in the order in which they have taken effect. The judge of the rig
// checks that this order respects calls and answers (SM2, SM3). So no operations overlap, Porcupine needs no
// search, and a model cannot pass by an order that did not happen.
func (r *run) history() (all []porcupine.Operation) {
	add := func(input, output any, text string) {
		at := 2 * int64(len(all))
		all = append(all, porcupine.Operation{
			Input: input, Output: output, Call: at, Return: at + 1, Metadata: text,
		})
	}
	slices.SortStableFunc(r.reads, func(a, b reading) int { return a.after - b.after })
	reads := r.reads
	for n := 0; ; n++ {
		for ; len(reads) > 0 && reads[0].after == n; reads = reads[1:] {
			add(reads[0].input, reads[0].output, r.reference.after(n))
		}
		if n == len(r.reference.commands) {
			return all
		}
		c := r.reference.commands[n]
		add(c.Command, r.reference.results[n], c.name)
	}
}

// checkModel finds the first operation that the model refuses.
func (r *run) checkModel() *finding {
	if r.Model.Init == nil {
		return nil
	}
	all := r.history()
	refused := func(last int) bool { return !porcupine.CheckOperations(r.Model, all[:last+1]) }
	if len(all) == 0 || !refused(len(all)-1) {
		return nil
	}
	o := all[sort.Search(len(all), refused)]
	what := fmt.Sprintf("the read %v %v", readable(o.Input), o.Metadata)
	if c, is := o.Input.(state.Command); is {
		what = fmt.Sprintf("%v, %s,", o.Metadata, brief(c.Bytes))
	}
	return found(BreaksModel, "answers %s with %v, which the model refuses.", what, readable(o.Output))
}
