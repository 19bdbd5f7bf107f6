package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"paxon/internal/text"
)

// Verdict has the words for the last line of a checker. Its error chooses among them, as it chooses the exit
// status. Scripts search the output for "violat" and "complete", so only Failure may have these words.
type Verdict struct {
	// Success is the whole line if there is no error.
	Success string
	// Done says how far the checker has come, as in "3 of 9 runs".
	Done string
	// Failure says what the checker has found. If it is empty, the first line of the error stands for it.
	Failure string
}

// Print writes the line, and returns err with any error of the write. A mistake of usage has no verdict.
func (v Verdict) Print(ctx context.Context, out io.Writer, err error) error {
	if _, mistake := errors.AsType[*UsageError](err); mistake {
		return err
	}
	_, unwritten := fmt.Fprintln(out, text.OneLine(v.line(ctx, err)))
	return errors.Join(err, unwritten)
}

func (v Verdict) line(ctx context.Context, err error) string {
	if err == nil {
		return v.Success
	}
	if ctx.Err() == nil {
		first, _, _ := strings.Cut(err.Error(), "\n")
		return "FAILED: " + cmp.Or(v.Failure, first)
	}
	interrupted := "interrupted"
	if v.Done != "" {
		interrupted += " after " + v.Done
	}
	if v.Failure != "" {
		return interrupted + ", and FAILED before: " + v.Failure
	}
	return interrupted + ": no error found until then"
}

// Caveat continues a Success whose report has the words NOT COVERED. It is empty for any other report.
func Caveat(report string) string {
	if strings.Contains(report, "NOT COVERED") {
		return "; mind what is NOT COVERED above"
	}
	return ""
}
