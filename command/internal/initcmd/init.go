package initcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/internal/envelope"
	"paxon/internal/report"
	"paxon/internal/text"
	"paxon/internal/wait"
)

const (
	// pause is the time between two questions.
	pause = 100 * time.Millisecond
	// Lasting is how many answers in a row must give a reason before it is noted. Most pass at once.
	Lasting = 5
	// MostUnpermitted is how many answers in a row may lack the permission. Behind a balancer, they come from
	// the other founders.
	MostUnpermitted = 50
	// answerTime is how long one question may take.
	answerTime = 15 * time.Second
	// startTime is how long the command waits for the port of a process that has just been started.
	startTime = 5 * time.Second
)

// Init has the flags of paxon init.
type Init struct {
	clientcmd.Ports
	Timeout time.Duration // 0 is no limit.
}

// Founder asks one process how far it is from being ready. With permit, it first gives the permission.
type Founder func(ctx context.Context, permit bool) (envelope.Founding, error)

// Run gives one founder the permission to found its cluster, and waits until that process is ready. It notes
// each reason for waiting that lasts.
func (o Init) Run(ctx context.Context, out io.Writer, note func(format string, args ...any)) error {
	ctx, cancel, err := cli.WithTimeoutFlag(ctx, o.Timeout)
	if err != nil {
		return err
	}
	defer cancel()
	ask, err := o.founder()
	if err != nil {
		return err
	}
	state, err := permit(ctx, ask)
	if err != nil {
		return err
	}
	if err := Await(ctx, ask, state, note); err != nil {
		return err
	}
	_, err = fmt.Fprintln(out, "the cluster is founded, and ready")
	return err
}

// permit gives the permission. It repeats only a request that has reached no process.
func permit(ctx context.Context, ask Founder) (envelope.Founding, error) {
	end := time.Now().Add(startTime)
	for {
		state, err := ask.inTime(ctx, true)
		failed, is := errors.AsType[*net.OpError](err)
		if !is || failed.Op != "dial" {
			return state, err
		}
		if time.Now().After(end) || wait.For(ctx, pause) != nil {
			return state, fmt.Errorf("%w: start the founder first, and check --to; for a store it is "+
				"redis://HOST:PORT", err)
		}
	}
}

// Await follows a process that has got the permission. It never gives that again, because the person has
// judged only this start of the process.
func Await(ctx context.Context, ask Founder, state envelope.Founding, note func(string, ...any)) error {
	last, repeats, unpermitted := "", 0, 0
	for state.Problem != "" {
		problem := shorten(state.Problem)
		switch {
		case !state.AwaitsInit:
			if problem != last {
				last, repeats = problem, 0
			}
			repeats, unpermitted = repeats+1, 0
			if repeats == Lasting {
				note("waiting: %s", problem)
			}
		case unpermitted < MostUnpermitted:
			unpermitted++
		default:
			return fmt.Errorf("the process has restarted or was called, and so has lost the permission, or "+
				"a balancer at --to has turned to another process: %s", problem)
		}
		err := wait.For(ctx, pause)
		if err == nil {
			state, err = ask.inTime(ctx, false)
		}
		if ctx.Err() != nil {
			keeps := "the process keeps the permission until it stops"
			if unpermitted > 0 {
				keeps = "the process has lost the permission, unless --to is a balancer"
			}
			err := fmt.Errorf("not ready: %w: %s", context.Cause(ctx), cmp.Or(last, problem))
			return &cli.ResumableError{Err: err, How: keeps}
		}
		if err != nil {
			return fmt.Errorf("%w: see the log of the process: it stops if a member of an existing cluster "+
				"refuses its directory", err)
		}
	}
	return nil
}

// shorten leaves out of a problem what the person knows: that the process waits for the founding.
func shorten(problem string) string {
	if _, reason, waits := strings.Cut(problem, report.Founding+": "); waits {
		problem = reason
	}
	return text.Printable(strings.TrimPrefix(problem, "node: "))
}

func (ask Founder) inTime(ctx context.Context, permit bool) (envelope.Founding, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, answerTime, fmt.Errorf("%v are over", answerTime))
	defer cancel()
	state, err := ask(ctx, permit)
	if err != nil && ctx.Err() != nil {
		err = fmt.Errorf("the process of --to has not answered: %w: see its log", context.Cause(ctx))
	}
	return state, err
}

// founder returns the process of --to. The error is a *cli.UsageError.
func (o Init) founder() (Founder, error) {
	clients, stores, err := o.Open()
	if err != nil {
		return nil, err
	}
	if err := clientcmd.OnlyOne(len(clients)+len(stores), "one founder"); err != nil {
		return nil, err
	}
	if len(stores) > 0 {
		return func(ctx context.Context, permit bool) (envelope.Founding, error) {
			return stores[0].Founding(ctx, stores[0].Address, permit)
		}, nil
	}
	return func(ctx context.Context, permit bool) (state envelope.Founding, err error) {
		method := http.MethodGet
		if permit {
			method = http.MethodPost
		}
		err = clients[0].Call(ctx, method, "/v1/init", nil, &state)
		return state, clientcmd.Advise(err)
	}, nil
}
