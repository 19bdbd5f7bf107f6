package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"paxon/client"
	"paxon/internal/lookup"
	"paxon/process"
)

// answer is what one process has answered, or why it has not.
type answer[T any] struct {
	url   string
	value T
	err   error
	// through is the process that has passed the answer on, or 0. The url is then empty.
	through process.ID
}

// askAll asks all processes at the same time, and returns their answers in the same order.
func askAll[T any](ctx context.Context, processes []*client.Client, timeout time.Duration,
	ask func(*client.Client, context.Context) (T, error),
) []answer[T] {
	answers := make([]answer[T], len(processes))
	errs := lookup.Among(ctx, len(processes), timeout, func(ctx context.Context, i int) error {
		return within(ctx, timeout, processes[i], func(ctx context.Context, c *client.Client) (err error) {
			answers[i].value, err = ask(c, ctx)
			return err
		})
	})
	for i, err := range errs {
		a := &answers[i]
		a.url = processes[i].BaseURL()
		if errors.Is(err, lookup.ErrGivenUp) {
			err = &client.UnreachableError{URL: a.url, Err: err}
		}
		a.err = Advise(err)
	}
	return answers
}

// within asks one process, and waits for the timeout at most. The lookup of its name does not count.
func within(ctx context.Context, timeout time.Duration, c *client.Client,
	ask func(context.Context, *client.Client) error,
) error {
	limited, cancel := lookup.WithTimeout(ctx, timeout)
	defer cancel()
	err := ask(limited, c)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil && !lookup.Failed(err) {
		return &client.UnreachableError{URL: c.BaseURL(), Err: fmt.Errorf("nothing within %v", timeout)}
	}
	return err
}
