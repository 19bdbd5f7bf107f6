package secretcmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/internal/inquiry"
	"paxon/internal/text"
	"paxon/internal/wait"
	"paxon/node/secure"
)

const (
	// pause is the time between two looks at the cluster.
	pause = 500 * time.Millisecond
	// firstWait is how long the first look waits for the peers. Each later one waits twice as long, because
	// the answers are late on full links.
	firstWait = time.Second
	// answerTime is how long one look may take beyond that.
	answerTime = 5 * time.Second
)

// Rotate has the flags of paxon secret --rotate.
type Rotate struct {
	clientcmd.Ports
	New     string        // The file of the new secret, or "-" for standard input.
	Timeout time.Duration // 0 is no limit.
}

// rotation is one run of the command.
type rotation struct {
	path string
	next secrets
	ask  clientcmd.TrustsQuestion
	out  io.Writer
	note func(format string, args ...any)
}

// Run makes the new secret the only one in the file of the process on this machine.
func (o Rotate) Run(ctx context.Context, path string, out io.Writer, note func(string, ...any)) error {
	ctx, cancel, err := cli.WithTimeoutFlag(ctx, o.Timeout)
	if err != nil {
		return err
	}
	defer cancel()
	r := rotation{path: path, out: out, note: note}
	if r.ask, err = o.AskTrusts(answerTime); err != nil {
		return err
	}
	if o.New == "-" {
		o.New = "/dev/stdin"
	}
	if r.next, err = read(o.New); err != nil {
		return cli.Usagef("--rotate: %w", err)
	}
	if count := len(r.next.Accepts); count > 1 {
		return cli.Usagef("--rotate: %d secrets: expected one, from \"paxon secret new.pem\"", count)
	}
	return r.run(ctx)
}

func (r rotation) run(ctx context.Context) error {
	if err := r.checkFile(ctx); err != nil {
		return err
	}
	next := r.next.Signs
	accepts := func(t secure.Trust) bool { return slices.Contains(t.Accepts, next) }
	signs := func(t secure.Trust) bool { return t.Signs == next }
	only := func(t secure.Trust) bool { return signs(t) && len(t.Accepts) == 1 }
	if err := r.step("accepts", accepts, func(old string) string { return old + r.next.text }); err != nil {
		return err
	}
	if err := r.await(ctx, "accept it", accepts); err != nil {
		return err
	}
	if err := r.step("signs with", signs, func(old string) string { return r.next.text + old }); err != nil {
		return err
	}
	if err := r.await(ctx, "sign with it", signs); err != nil {
		return err
	}
	return r.step("accepts only", only, func(string) string { return r.next.text })
}

// checkFile refuses a file that the process of --to does not use. Its word would then be about another one.
func (r rotation) checkFile(ctx context.Context) error {
	file, err := read(r.path)
	if err != nil {
		return &cli.UsageError{Err: err}
	}
	all, err := r.ask(ctx, firstWait)
	if err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	own := all.Of[all.Asked]
	if own == nil {
		return fmt.Errorf("%v tells no secret: expected a process of this build with tls, and its token or "+
			"password", all.Asked)
	}
	if !slices.Contains(file.Accepts, own.Signs) {
		return cli.Usagef("%s lacks the secret %s, with which %v signs: expected the file under tls of the "+
			"process at --to", r.path, clientcmd.CAName(own.Signs), all.Asked)
	}
	return nil
}

// step changes the file, unless that has come so far already.
func (r rotation) step(what string, done func(secure.Trust) bool, change func(old string) string) error {
	file, err := read(r.path)
	if err != nil {
		return err
	}
	if !done(file.Trust) {
		if err := replace(r.path, change(file.text)); err != nil {
			return fmt.Errorf("%w: expected a file that this user may replace; for one that is read-only, "+
				"see \"Rotate the secret\" in docs/security.md", err)
		}
	}
	_, err = fmt.Fprintf(r.out, "this machine %s %s\n", what, clientcmd.CAName(r.next.Signs))
	return err
}

// await waits until something holds at all processes. It outlasts a restart of the own one.
func (r rotation) await(ctx context.Context, what string, holds func(secure.Trust) bool) error {
	noted := ""
	for within := firstWait; ; within = min(2*within, inquiry.MostWait) {
		all, err := r.ask(ctx, within)
		awaited := awaitedIn(all, what, holds)
		if err != nil {
			awaited = text.Printable(err.Error())
		}
		if awaited == "" {
			return nil
		}
		if ctx.Err() == nil && awaited != noted {
			noted = awaited
			r.note("waiting: %s", awaited)
		}
		if wait.For(ctx, pause) != nil {
			return &cli.ResumableError{
				Err: fmt.Errorf("%w: %s", context.Cause(ctx), noted),
				How: "the cluster can stay as it is: run the same command again to go on",
			}
		}
	}
}

// awaitedIn names the processes at which something does not hold, or is not known to. It is empty if there
// are none.
func awaitedIn(all clientcmd.Trusts, what string, holds func(secure.Trust) bool) string {
	if own := all.Of[all.Asked]; own != nil && !holds(*own) {
		return fmt.Sprintf("%v has not read the changed file: check that its key tls names it", all.Asked)
	}
	var late, silent, absent []string
	for _, p := range slices.Sorted(maps.Keys(all.Of)) {
		switch t := all.Of[p]; {
		case slices.Contains(all.Disconnected, p):
			absent = append(absent, p.String())
		case t == nil:
			silent = append(silent, p.String())
		case !holds(*t):
			late = append(late, p.String())
		}
	}
	var reasons []string
	if len(late) > 0 {
		reasons = append(reasons, fmt.Sprintf("%s must %s: run this command there",
			strings.Join(late, ", "), what))
	}
	if len(silent) > 0 {
		reasons = append(reasons, fmt.Sprintf("connected, but no answer yet of %s: if that lasts, look for "+
			"a full link, or a process that hangs or needs an upgrade", strings.Join(silent, ", ")))
	}
	if len(absent) > 0 {
		reasons = append(reasons, fmt.Sprintf("no connection to %s: start or remove each of these",
			strings.Join(absent, ", ")))
	}
	return strings.Join(reasons, "; ")
}
