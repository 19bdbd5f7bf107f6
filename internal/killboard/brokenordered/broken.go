package brokenordered

import (
	"slices"

	"paxon/conformance"
	"paxon/kv"
	"paxon/kv/ordered/orderedtest"
)

// Part is a broken engine.
type Part struct {
	conformance.Flaw
	Change orderedtest.Change
}

// Parts lists the broken engines.
func Parts() []Part {
	return []Part{
		{conformance.Flaw{
			Name: "transaction-halves", Broken: "a transaction of the store is sent as two commands",
			Properties: []string{orderedtest.Together},
		}, halves},
		{conformance.Flaw{
			Name: "pipeline-overtakes", Broken: "each step of a pipeline is retried by itself",
			Source: "trap A6", Properties: []string{orderedtest.Pipeline},
		}, overtakes},
	}
}

// halves writes the first key of a transaction, and afterwards the others.
func halves(begin orderedtest.Begin) orderedtest.Begin {
	return func(steps []kv.Step, done func([]kv.Outcome)) {
		whole := steps[0]
		if len(steps) > 1 || len(whole.Keys) == 1 {
			begin(steps, done)
			return
		}
		var next []kv.Item
		first := kv.Step{Keys: whole.Keys, Change: func(all []kv.Item) (_ []kv.Item, result any) {
			next, result = whole.Change(slices.Clone(all))
			all[0] = next[0]
			return all, result
		}}
		rest := kv.Step{Keys: whole.Keys[1:], Change: func([]kv.Item) ([]kv.Item, any) {
			return next[1:], nil
		}}
		begin([]kv.Step{first}, func(outcomes []kv.Outcome) {
			begin([]kv.Step{rest}, func([]kv.Outcome) { done(outcomes) })
		})
	}
}

// overtakes begins the steps in their order, each as a request of its own.
func overtakes(begin orderedtest.Begin) orderedtest.Begin {
	return func(steps []kv.Step, done func([]kv.Outcome)) {
		outcomes, left := make([]kv.Outcome, len(steps)), len(steps)
		for i := range steps {
			begin(steps[i:i+1], func(one []kv.Outcome) {
				if outcomes[i], left = one[0], left-1; left == 0 {
					done(outcomes)
				}
			})
		}
	}
}
