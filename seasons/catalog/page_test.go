package catalog_test

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/compositions"
	"paxon/machine/survey"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim/costs"
	"paxon/tob"
)

var rewrite = flag.Bool("rewrite", false, "write the tables of the pages anew")

// mostProbed is the largest cluster that the page tries a season with.
const mostProbed = 9

// TestPage holds that the tables of the pages say what the code does.
func TestPage(t *testing.T) {
	all := entriesOfPage(t)
	checkTables(t, "../../docs/seasons.md", map[string]string{
		"overview":    overviewTable(all),
		"assumptions": assumptionsTable(t, all),
	})
	checkTables(t, "README.md", map[string]string{
		"costs":      costsTable(t, all),
		"exclusions": exclusionsTable(all),
	})
}

func checkTables(t *testing.T, file string, tables map[string]string) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	page := string(text)
	for name, table := range tables {
		begin := "<!-- generated: " + name + " -->\n"
		before, rest, _ := strings.Cut(page, begin)
		_, after, found := strings.Cut(rest, "<!-- end -->")
		require.True(t, found, "%s: expected the line %q, and then <!-- end -->", file, begin)
		page = before + begin + "\n" + table + "\n<!-- end -->" + after
	}
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(page), 0o644))
		return
	}
	require.Equal(t, page, string(text), "%s: run bash .ci/renew", file)
}

// observed is a variant, and what a simulated run without faults shows of it.
type observed struct {
	seasons.Variant
	processes       int
	leader, another costs.Costs
	reads           []string // The methods that its processes use.
}

func (o observed) season() string {
	name, _, _ := strings.Cut(o.Name, "=")
	return name
}

// entriesOfPage has the two variants without a season, and then each season alone: first those of the paper.
func entriesOfPage(t *testing.T) (all []observed) {
	t.Helper()
	names := slices.DeleteFunc(catalog.Names(), func(name string) bool { return strings.Contains(name, "+") })
	paper := len(names)
	for _, g := range catalog.SeasonGrades() {
		if !slices.Contains(names, g.Name) {
			names = append(names, g.Name)
		}
	}
	slices.Sort(names[paper:])
	for _, name := range names {
		if _, err := catalog.ByName(name); err != nil { // It needs parameters.
			forms := compositions.Forms()
			i := slices.IndexFunc(forms, func(form string) bool { return strings.HasPrefix(form, name+"=") })
			require.GreaterOrEqual(t, i, 0, "%v", err)
			name = forms[i]
		}
		all = append(all, observe(t, name))
	}
	return all
}

// observe counts the costs as "paxon variants" does, and then asks each process how it would read.
func observe(t *testing.T, name string) observed {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	o := observed{Variant: v, processes: compositions.Sizes(v, 3, mostProbed)[0]}
	readers, reading := map[process.ID]*survey.Reads{}, survey.With(v)
	broadcast := reading.Broadcast
	reading.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		readers[h.Net.Self()] = survey.Of(h)
		return broadcast(h, parts)
	}
	c := costs.Config{Variant: reading, Processes: o.processes, Window: 4, Leader: true}
	if v.Stride != nil {
		c.Window, c.InFlight = seasons.DefaultOptions().Limits.Window, 1
	}
	if o.leader, err = costs.Count(c); err != nil {
		c.Window = 1 // Some variants have one batch of a process in flight, so later ones wait.
		o.leader, err = costs.Count(c)
	}
	if !v.Rows { // Processes that poll rows have no fixed costs. Their run shows only how they read.
		require.NoError(t, err, name)
		c.Leader = false
		o.another, err = costs.Count(c)
		require.NoError(t, err, name)
	}
	for _, r := range readers {
		o.reads = append(o.reads, fmt.Sprintf("%#q", r.Method()))
	}
	slices.Sort(o.reads)
	o.reads = slices.Compact(o.reads)
	return o
}

func overviewTable(all []observed) string {
	head := "| seasons | grade | processes | members after an edit | reads |\n" +
		"| --- | --- | --- | --- | --- |\n"
	return head + rows(all, func(o observed) string {
		return fmt.Sprintf("%s | %s | %s | %s", catalog.GradeIn(catalog.SeasonGrades(), o.Name).Grade,
			span(compositions.Sizes(o.Variant, 1, mostProbed)), span(editable(o.Variant)),
			strings.Join(o.reads, " or "))
	})
}

// rows has the names of variants, and then their cells. Variants with equal cells share a row.
func rows(all []observed, cellsOf func(observed) string) (table string) {
	var order []string
	names := map[string][]string{}
	for _, o := range all {
		cells := cellsOf(o)
		if names[cells] == nil {
			order = append(order, cells)
		}
		names[cells] = append(names[cells], fmt.Sprintf("%#q", o.Name))
	}
	for _, cells := range order {
		table += fmt.Sprintf("| %s | %s |\n", strings.Join(names[cells], ", "), cells)
	}
	return table
}

// editable lists the numbers of members that the variant lets an edit have.
func editable(v seasons.Variant) (sizes []int) {
	var members []process.ID
	for n := 1; n <= mostProbed; n++ {
		members = append(members, process.ID(n))
		c := tob.Founding(1, tob.Homeless(members), seasons.DefaultOptions().Limits).Current()
		if v.Fits(c) == nil {
			sizes = append(sizes, n)
		}
	}
	return sizes
}

// span puts rising numbers into words.
func span(sizes []int) string {
	switch {
	case len(sizes) == 0:
		return "no edits"
	case len(sizes) == mostProbed:
		return "any"
	case len(sizes) == mostProbed-sizes[0]+1:
		return fmt.Sprintf("%d or more", sizes[0])
	}
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(sizes), "[]"), " ", ", ")
}

func assumptionsTable(t *testing.T, all []observed) string {
	t.Helper()
	table := "| season | it assumes | and what `paxos` assumes |\n| --- | --- | --- |\n"
	plain := catalog.Variants()[:2]
	for _, e := range plain {
		table += fmt.Sprintf("| %#q | %s | |\n", e.Name, e.Assumes[0])
	}
	for _, o := range all[len(plain):] {
		s, err := catalog.SeasonOf(o.Name)
		require.NoError(t, err)
		table += fmt.Sprintf("| %#q | %s | %s |\n", o.Name, s.Assumes,
			map[bool]string{true: "no", false: "yes"}[s.Registers])
	}
	return table
}

// costsTable has each season alone, the default, and the other compositions that the family lists.
func costsTable(t *testing.T, all []observed) string {
	t.Helper()
	all = slices.DeleteFunc(slices.Clone(all), func(o observed) bool { return o.Rows })
	all = append(all, observe(t, catalog.Default))
	for _, e := range catalog.Family() {
		if !slices.ContainsFunc(all, func(o observed) bool { return o.Name == e.Name }) {
			all = append(all, observe(t, e.Name))
		}
	}
	head := "| variants | processes | decision | delivery | messages | fsyncs |\n" +
		"| --- | --: | --- | --- | --: | --: |\n"
	return head + rows(all, func(o observed) string {
		delivery := path(o.another.Delivery)
		if o.another.Stable != (costs.Path{}) {
			delivery += "; stable after " + path(o.another.Stable)
		}
		return fmt.Sprintf("%d | %s | %s | %.3g | %.3g", o.processes,
			cmp.Or(path(o.leader.Decision), "no propose"), delivery, o.another.Messages, o.another.Forced)
	})
}

func path(p costs.Path) string {
	return strings.NewReplacer("force", "fsync", "read", "disk read").Replace(p.String())
}

// exclusionsTable names the seasons that each one is refused with, or the others if these are fewer.
func exclusionsTable(all []observed) string {
	table := "| season | does not combine with |\n| --- | --- |\n"
	all = all[2:]
	for _, one := range all {
		var refused, accepted []string
		for _, other := range all {
			switch _, err := catalog.ByName(one.Name + "+" + other.Name); {
			case one.Name == other.Name:
			case err != nil:
				refused = append(refused, other.season())
			default:
				accepted = append(accepted, other.season())
			}
		}
		list := strings.Join(refused, ", ")
		if len(accepted) < len(refused)/2 {
			list = "**all except** " + strings.Join(accepted, ", ")
		}
		table += fmt.Sprintf("| %#q | %s |\n", one.season(), list)
	}
	return table
}
