package kv

import (
	"context"
	"fmt"
)

// Transactor is an Engine that changes several keys atomically: all of them, or none.
type Transactor interface {
	Engine

	// ChangeAll is Change for several keys. The function f gets the item of each key, all from one moment.
	// It returns the next item of each key, in the same slice or another, or nil to change nothing. No caller
	// sees a part of the change.
	//
	// A key may repeat. Its items are then equal, and the last one that f changes counts.
	//
	// The error is one of Change.
	ChangeAll(
		ctx context.Context, keys []string, f func([]Item) (next []Item, result any),
	) ([]Item, any, error)

	// BeginAll starts a pipeline of steps, and need not wait for its end. Each step is atomic, and takes
	// effect after those before it, whichever keys they have. The caller must not change the steps.
	//
	// The function end waits for all steps, and returns an outcome for each. It is called at most once. After
	// an error, any number of the first steps may have taken effect, or may still do so.
	BeginAll(ctx context.Context, steps []Step) (end func() ([]Outcome, error))
}

// Step is one atomic operation of a pipeline.
type Step struct {
	Keys []string
	// Change is the function of ChangeAll. It is nil for a read.
	Change func([]Item) (next []Item, result any)
	// Blind says that Change ignores its items, and puts a value at each key. An engine may then pass zero
	// items, so that the values before the step cost neither memory nor work.
	Blind bool
}

// Outcome is the end of a Step.
type Outcome struct {
	Items  []Item // After the step, one for each key.
	Result any
	Err    error // The step was rejected, and has changed nothing. The steps after it have run.
}

// TooLargeError reports that one change has more bytes than an engine can replicate. It had no effect.
type TooLargeError struct{ Size, Limit int }

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("the change has %d bytes of keys and values, the limit is %d: change less at a time",
		e.Size, e.Limit)
}

// StepOf returns the step that does what Engine.Begin does with the same key and function.
func StepOf(key string, f func(Item) (next Item, result any)) Step {
	s := Step{Keys: []string{key}}
	if f != nil {
		s.Change = func(items []Item) ([]Item, any) {
			var result any
			items[0], result = f(items[0])
			return items, result
		}
	}
	return s
}

// Only returns the outcome of a pipeline of one step, as ChangeAll does.
func Only(outcomes []Outcome, err error) ([]Item, any, error) {
	if err != nil {
		return nil, nil, err
	}
	return outcomes[0].Items, outcomes[0].Result, outcomes[0].Err
}
