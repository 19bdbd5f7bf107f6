package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// sample returns n mutants in the order of the source, or all if n is 0.
// A mutant's lot depends on the seed and its name alone, so an edit changes little of a sample.
func sample(mutants []mutant, n int, seed uint64) []mutant {
	mutants = slices.Clone(mutants)
	if n == 0 || n >= len(mutants) {
		return mutants
	}
	lot := func(m mutant) []byte {
		hash := sha256.Sum256(fmt.Append(nil, seed, m.name))
		return hash[:]
	}
	slices.SortFunc(mutants, func(a, b mutant) int { return bytes.Compare(lot(a), lot(b)) })
	slices.SortFunc(mutants[:n], func(a, b mutant) int { return cmp.Compare(a.id, b.id) })
	return mutants[:n]
}

var hunk = regexp.MustCompile(`(?m)^@@ \S+ \+(\d+)(?:,(\d+))? @@`)

// since returns the mutants in the lines that are new or changed since a commit.
func since(ctx context.Context, root, commit string, mutants []mutant) ([]mutant, error) {
	tracked, err := output(ctx, root, "git", "ls-files", "-z")
	if err != nil {
		return nil, err
	}
	files := strings.Split(tracked, "\x00")
	hunks := map[string][][]string{}
	var changed []mutant
	for _, m := range mutants {
		if _, ok := hunks[m.file]; !ok {
			diff, err := output(ctx, root,
				"git", "diff", "--no-color", "--no-ext-diff", "-U0", commit, "--", m.file)
			if err != nil {
				return nil, err
			}
			hunks[m.file] = hunk.FindAllStringSubmatch(diff, -1)
		}
		if !slices.Contains(files, m.file) || slices.ContainsFunc(hunks[m.file], func(h []string) bool {
			first, _ := strconv.Atoi(h[1])
			count, _ := strconv.Atoi(cmp.Or(h[2], "1"))
			return first <= m.line && m.line < first+count
		}) {
			changed = append(changed, m)
		}
	}
	return changed, nil
}
