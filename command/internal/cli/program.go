package cli

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"

	"paxon/cmd/paxon/cluster"
	"paxon/internal/text"
	"paxon/node"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/winter"
)

// Program is the program that runs.
type Program struct {
	Name    string           // Of its file.
	Catalog *catalog.Catalog // The variants that it knows, nil for those without seasons of one's own.
	Offered string           // Catalog.Offered, for the help of several commands.
	// Payload is bench.Config.Payload. It may be nil.
	Payload func(key string, at process.ID, random *rand.Rand) []byte
}

// Everything is the --variant, --part or --faults that stands for all there are.
const Everything = "all"

// Hosted finds a composition that real processes run, and refuses a number of processes that it does not
// take. The error is a *UsageError.
func (p Program) Hosted(variant string, processes int) (seasons.Variant, error) {
	v, err := p.Catalog.ByName(variant)
	if err != nil {
		return v, Usagef("--variant: %w", err)
	}
	return v, CheckNumber(v, processes, node.MaxProcesses)
}

// ForeignVariant completes the error of a directory that belongs to a variant which this program does not
// know: the error is then a *UsageError. It returns any other error as it is.
func (p Program) ForeignVariant(err error) error {
	variant := ""
	if wrong, ok := errors.AsType[*cluster.DirError](err); ok {
		variant = wrong.Variant
	}
	if wrong, ok := errors.AsType[*storage.IdentityError](err); ok && wrong.Field == "variant" {
		variant = strings.Trim(wrong.Found, `"`)
	}
	_, unknown := p.Catalog.ByName(variant)
	if _, ok := errors.AsType[*catalog.UnknownError](unknown); !ok || variant == "" ||
		strings.HasPrefix(variant, "caspaxos") { // That is of the command kv.
		return err
	}
	return Usagef("%w; %s does not know %s: another program, with seasons of its own, may know it",
		err, p.Name, variant)
}

// CheckNumber refuses a number of processes that a variant does not take, and says which it takes of those
// up to most. The error is a *UsageError.
func CheckNumber(v seasons.Variant, processes, most int) error {
	err := v.Check(processes)
	if err == nil {
		return nil
	}
	_, faulty := errors.AsType[*winter.FaultyError](err)
	if !faulty && !errors.Is(err, seasons.ErrUnsound) { // These name the remedy themselves.
		err = fmt.Errorf("%s refuses %d processes: %w: expected %s",
			v.Name, processes, err, Accepted(v, most))
	}
	return &UsageError{err}
}

// Accepted says which numbers of processes a variant takes of those up to most.
func Accepted(v seasons.Variant, most int) string {
	var numbers []int
	for n := range most {
		if v.Check(n+1) == nil {
			numbers = append(numbers, n+1)
		}
	}
	if len(numbers) == 0 {
		return fmt.Sprintf("another variant, for it takes none of 1 to %d", most)
	}
	least, greatest := numbers[0], numbers[len(numbers)-1]
	switch {
	case len(numbers) == 1:
		return fmt.Sprintf("--processes %d", least)
	case greatest-least >= len(numbers):
		return "one of " + strings.Trim(strings.ReplaceAll(fmt.Sprint(numbers), " ", ", "), "[]")
	case greatest == most:
		return fmt.Sprintf("--processes %d or more", least)
	}
	return fmt.Sprintf("--processes %d to %d", least, greatest)
}

// refusal is a variant that does not take the number of processes.
type refusal struct {
	seasons []string
	err     error
	more    int // Variants that add seasons to it, and refuse the number as well.
}

// Accepting gives those of all variants that take a number of processes. The notes have a line for each that
// does not. Variants that only add seasons to such a one are counted there.
func (p Program) Accepting(notes io.Writer, processes, most int) []catalog.Entry {
	return p.AcceptingOf(p.Catalog.All(), notes, processes, most)
}

// AcceptingOf is Accepting for some of the variants.
func (p Program) AcceptingOf(some []catalog.Entry, notes io.Writer, processes, most int) []catalog.Entry {
	var accepting []catalog.Entry
	var refusals []*refusal
	for _, e := range some {
		err := CheckNumber(e.Variant, e.Usual(processes), most)
		if err == nil {
			accepting = append(accepting, e)
			continue
		}
		own := strings.Split(e.Name, "+")
		extended := func(r *refusal) bool {
			return !slices.ContainsFunc(r.seasons, func(s string) bool { return !slices.Contains(own, s) })
		}
		if i := slices.IndexFunc(refusals, extended); i >= 0 {
			refusals[i].more++
		} else {
			refusals = append(refusals, &refusal{seasons: own, err: err})
		}
	}
	for _, r := range refusals {
		also := ""
		if r.more > 0 {
			also = fmt.Sprintf("; so do %d variants that add seasons to it", r.more)
		}
		Say(notes, "%s: skipped: %v%s\n", p.Name, r.err, also)
	}
	return accepting
}

// Say tells the user something that nothing depends on: a failure to write it is ignored. The text is made
// printable, because it may quote others.
func Say(w io.Writer, format string, args ...any) {
	_, _ = io.WriteString(w, text.Printable(fmt.Sprintf(format, args...)))
}

// List writes words as flags take them.
func List[T ~string](words []T) string {
	list := make([]string, len(words))
	for i, w := range words {
		list[i] = string(w)
	}
	return strings.Join(list, ",")
}
