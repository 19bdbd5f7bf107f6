//go:build unix

package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"paxon/internal/harness/compositions"
	"paxon/internal/tooling/laws"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// liveFolder has the tests that need root. Each is a ground of its own.
const liveFolder = "deploy/live"

// controlFolder is the module that compares the store with redis-server.
const controlFolder = "kv/clients"

// browserFolder is the module whose tests need Chromium.
const browserFolder = "teach/browser"

// sweepTags build a long test with all its cases.
const sweepTags = "long," + laws.HuntTag

// grounds lists all grounds. The jobs of each depend only on the seed and on the clone.
func grounds(clone string, seed uint64) ([]*ground, error) {
	tests, err := laws.Tests(os.DirFS(clone))
	if err != nil {
		return nil, err
	}
	var fuzzed []string                   // Folders of packages.
	var searched, swept, browsed []string // Tests, each as FOLDER/NAME.
	for _, t := range tests {
		switch {
		case strings.HasPrefix(t.Name, "Fuzz") && !slices.Contains(fuzzed, t.Dir):
			fuzzed = append(fuzzed, t.Dir)
		case t.Sweeps && t.Dir == browserFolder:
			browsed = append(browsed, path.Join(t.Dir, t.Name))
		case t.Sweeps:
			swept = append(swept, path.Join(t.Dir, t.Name))
		case t.Dir == controlFolder:
		case t.Tag == laws.HuntTag && t.Dir != liveFolder:
			searched = append(searched, path.Join(t.Dir, t.Name))
		}
	}
	quick := quickPackages(tests)
	all := compositions.All()
	var listed []string
	for _, e := range append(catalog.Variants(), catalog.Family()...) {
		listed = append(listed, e.Name)
	}
	var drawers uint64
	draw := func() *drawer {
		drawers++
		return &drawer{rand.New(rand.NewPCG(seed, drawers)), seed}
	}
	of := func(unit string, all []string) string { return fmt.Sprintf("%s; there are %d", unit, len(all)) }
	scripts := filepath.Join(clone, ".ci")
	const short, long = 10 * time.Minute, 30 * time.Minute // That is many times the usual time of a job.
	g := func(name string, share int, patience time.Duration, unit string, next func() (job, bool)) *ground {
		return &ground{name: name, share: share, patience: patience, unit: unit, next: next}
	}
	return []*ground{
		g("compositions", 9, short, of("compositions", all), draw().parts(all, 10)),
		g("listed", 2, short, of("compositions", listed), draw().parts(listed, 500)),
		g("machines", 3, short, "runs", draw().machines(all, listed)),
		g("joins", 2, short, "runs", draw().joins(all)),
		g("liars", 2, short, "runs", draw().liars(all)),
		g("caspaxos", 1, long, "runs", draw().caspaxos()),
		g("walk", 2, short, "walks", draw().walks()),
		g("torture", 3, short, "histories", draw().torture(listed)),
		g("terms", 3, short, "runs", draw().terms()),
		g("deadlines", 1, short, "series of cuts", draw().deadlines(clone)),
		g("fuzz", 4, long, of("packages", fuzzed), draw().fuzz(scripts, fuzzed)),
		g("searches", 6, long, of("tests", searched), draw().tests(clone, laws.HuntTag, searched)),
		g("sweeps", 4, long, of("tests", swept), draw().tests(clone, sweepTags, swept)),
		g("browser", 2, long, of("tests", browsed), draw().tests(clone, sweepTags, browsed)),
		g("coverage", 2, short, "settings", draw().coverage(listed)),
		g("default", 2, short, "runs", draw().defaultVariant()),
		g("races", 1, long, "run", once(races(scripts))),
		g("next", 1, 2*long, "run", once(nextGo(scripts))),
		g("repeats", 2, 2*long, of("packages", quick), draw().repeats(scripts, quick)),
		g("redis", 1, long, "runs", draw().control(clone)),
		g("ext4", 1, long, "series of power cuts", draw().live(clone, "TestPowerCutsOfExt4")),
		g("xfs", 1, long, "series of power cuts", draw().live(clone, "TestPowerCutsOfXFS")),
		g("nfs", 1, long, "series of takeovers", draw().live(clone, "TestTakeoversOnNFS")),
		g("systemd", 1, long, "test", once(draw().live(clone, "TestUnitsUnderSystemd"))),
		g("kubernetes", 1, long, "test", once(draw().live(clone, "TestManifestsUnderKubernetes"))),
	}, nil
}

// drawer makes the random choices of one ground.
type drawer struct {
	*rand.Rand
	unused uint64 // The first seed that no job has had.
}

// seeds returns the first of n seeds that no job of the ground has had.
func (d *drawer) seeds(n int) uint64 {
	d.unused += uint64(n)
	return d.unused - uint64(n)
}

func pick[T any](d *drawer, of []T) T { return of[d.IntN(len(of))] }

// rounds returns all names in a random order, and then again in another.
func (d *drawer) rounds(names []string) func() string {
	var order []int
	return func() string {
		if len(order) == 0 {
			order = d.Perm(len(names))
		}
		next := names[order[0]]
		order = order[1:]
		return next
	}
}

// each draws one job for each name, in a random order.
func (d *drawer) each(names []string, command func(name string) []string) func() (job, bool) {
	next, left := d.rounds(names), len(names)
	return func() (job, bool) {
		if left == 0 {
			return job{}, false
		}
		left--
		return job{args: command(next()), units: 1, alone: true}, true
	}
}

// variants returns the variants in rounds, each with up to two processes more than usual. It leaves out those
// that take no such number, such as a grid of four acceptors beside roles with three.
func (d *drawer) variants(names []string) func() (seasons.Variant, int) {
	next := d.rounds(names)
	return func() (seasons.Variant, int) {
		for {
			v, err := catalog.ByName(next())
			if err != nil {
				panic(fmt.Sprint("hunt: the catalog refuses a composition whose pairs it accepts: ", err))
			}
			if sizes := compositions.Sizes(v, v.Usual(3), v.Usual(3)+2); len(sizes) > 0 {
				return v, pick(d, sizes)
			}
		}
	}
}

func commandf(format string, args ...any) []string {
	return strings.Fields(fmt.Sprintf(format, args...))
}

// sim is a job of so many runs of paxon sim.
func (d *drawer) sim(runs int, format string, args ...any) job {
	flags := fmt.Sprintf(format, args...)
	return job{commandf("paxon sim %s --seed %d --seeds %d", flags, d.seeds(runs), runs), runs, true}
}

// deployed gives half of the jobs the links and the failover of real processes.
func (d *drawer) deployed(j job) job {
	if d.IntN(2) == 0 {
		j.args = append(j.args, "--links", "ordered", "--failover", "all")
	}
	return j
}

// parts simulates the broadcast, the consensus and the registers of one variant after the other.
func (d *drawer) parts(names []string, runs int) func() (job, bool) {
	next := d.variants(names)
	return func() (job, bool) {
		v, n := next()
		j := d.sim(runs, "--variant %s --processes %d --part all", v.Name, n)
		j.units = 1
		return d.deployed(j), true
	}
}

// coverage demands the marks of each variant once. Its seeds are fixed, because fresh ones may miss a mark.
func (d *drawer) coverage(names []string) func() (job, bool) {
	const runs = 1000 // The flag --coverage expects so many.
	// The script .ci/run has the liars of byzantine+fall.
	settings := []string{"byzantine --liars 1", catalog.Default + " --joins"}
	for _, name := range names {
		settings = append(settings, name+" --part all")
	}
	return d.each(settings, func(setting string) []string {
		return commandf("paxon sim --variant %s --seeds %d --coverage", setting, runs)
	})
}

// defaultVariant gives further seeds to the variant that most clusters run.
func (d *drawer) defaultVariant() func() (job, bool) {
	const runs = 2000 // They take some seconds.
	return func() (job, bool) {
		processes := pick(d, []int{3, 3, 4, 5})
		return d.deployed(d.sim(runs, "--variant %s --processes %d", catalog.Default, processes)), true
	}
}

// machines simulates a replicated machine. Every third run has edits, if the variant allows them.
func (d *drawer) machines(all, listed []string) func() (job, bool) {
	sources := []func() (seasons.Variant, int){d.variants(all), d.variants(listed)}
	return func() (job, bool) {
		v, n := pick(d, sources)()
		return d.deployed(d.sim(30, "--variant %s --processes %d --part machine", v.Name, n)), true
	}
}

// joins simulates the automatic edits, with and without a machine.
func (d *drawer) joins(names []string) func() (job, bool) {
	next := d.variants(names)
	return func() (job, bool) {
		v, n := next()
		for v.Fixed != "" {
			v, n = next()
		}
		part := pick(d, []string{"tob", "machine"})
		return d.deployed(d.sim(30, "--variant %s --processes %d --part %s --joins", v.Name, n, part)), true
	}
}

// liars simulates the broadcast and a machine with as few processes as the liars require.
func (d *drawer) liars(names []string) func() (job, bool) {
	next := d.variants(slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return !strings.Contains(name, "byzantine")
	}))
	return func() (job, bool) {
		v, _ := next()
		liars, part := pick(d, []int{1, 1, 2}), pick(d, []string{"tob", "tob", "machine"})
		return d.sim(30, "--variant %s --liars %d --part %s", v.Name, liars, part), true
	}
}

// caspaxos has large jobs, because most faults of CASPaxos show in one run of 20,000 to 100,000.
func (d *drawer) caspaxos() func() (job, bool) {
	return func() (job, bool) { return d.sim(40_000, "--part caspaxos --processes 5"), true }
}

// walks runs the operator's walk, whose test .ci/hunt has built. Every second job draws its variants. Each
// other one has a variant with assumptions of its own. All jobs also walk registers and foundings.
func (d *drawer) walks() func() (job, bool) {
	const count, registers, foundings = 9, 3, 8
	own, jobs := []string{"winter", "fall+summer", "cheap+fall+spring"}, 0
	return func() (job, bool) {
		command := "walk.test -test.run Walks$ -walk.first %d -walk.count %d -walk.registers %d"
		command += " -walk.foundings %d"
		if jobs++; jobs%2 == 0 {
			command += " -walk.variant " + own[jobs/2%len(own)]
		}
		args := commandf(command, d.seeds(count), count, registers, foundings)
		return job{args: args, units: count + registers + foundings}, true
	}
}

func (d *drawer) torture(names []string) func() (job, bool) {
	next := d.variants(names)
	return func() (job, bool) {
		v, n := next()
		args := commandf("paxon torture --variant %s --processes %d --seed %d --duration 4s --dir .",
			v.Name, n, d.seeds(1))
		if d.IntN(3) == 0 {
			args = append(args, "--long-values")
		}
		if d.IntN(3) == 0 {
			return job{args: append(args, "--machine"), units: 2}, true
		}
		return job{args: args, units: 1}, true
	}
}

// terms checks terms, versions and the agreed time. Every second job has real processes.
func (d *drawer) terms() func() (job, bool) {
	const faults = "kill,stop,partition,members,upgrade,clock"
	next, jobs := d.variants([]string{catalog.Default, catalog.Default, "paxos", "fall+summer"}), 0
	return func() (job, bool) {
		v, n := next()
		if jobs++; jobs%2 == 0 {
			j := d.sim(200, "--variant %s --processes %d --part machine --terms", v.Name, n)
			return d.deployed(j), true
		}
		const command = "paxon torture --machine --variant %s --processes %d --faults %s --seed %d --dir ."
		return job{args: commandf(command, v.Name, n, faults, d.seeds(1)), units: 2}, true
	}
}

// deadlines cuts real processes of the store off, and checks that no late change overwrites a later one.
func (d *drawer) deadlines(clone string) func() (job, bool) {
	return func() (job, bool) {
		const flags = "-tags long -count=1 ./internal/tooling/torture -run ^TestTheStoreIsTimely$ " +
			"-seed %d -cuts 40"
		args := append([]string{"go", "test", "-C", clone}, commandf(flags, d.seeds(1))...)
		return job{args: args, units: 1}, true
	}
}

// fuzz runs the fuzz targets of one package after the other. Their corpus grows from hunt to hunt.
func (d *drawer) fuzz(scripts string, packages []string) func() (job, bool) {
	next := d.rounds(packages)
	return func() (job, bool) {
		return job{[]string{"bash", filepath.Join(scripts, "fuzz"), "20000x", next()}, 1, true}, true
	}
}

// tests runs tests that are too long for .ci/run. They take no seed, so each runs at most once.
// A job is one test, because all tests of a package may outlast the hunt and the job's patience.
func (d *drawer) tests(clone, tags string, tests []string) func() (job, bool) {
	return d.each(tests, func(test string) []string {
		folder, name := path.Split(test)
		args := commandf("-tags %s -count=1 -timeout 0 -run ^%s$", tags, name)
		return append([]string{"go", "test", "-C", filepath.Join(clone, folder)}, args...)
	})
}

// races runs the sweeps and the etcd example under the race detector. The script .ci/run has them without it.
func races(scripts string) func() (job, bool) {
	args := []string{"bash", filepath.Join(scripts, "tests"), "sweeps"}
	return func() (job, bool) { return job{args: args, units: 1}, true }
}

// nextGo runs the quick tests with the next Go.
func nextGo(scripts string) func() (job, bool) {
	args := []string{"bash", filepath.Join(scripts, "next"), "tests"}
	return func() (job, bool) { return job{args: args, units: 1}, true }
}

// quickPackages lists the folders of the main module that have quick tests.
func quickPackages(tests []laws.Test) (folders []string) {
	for _, t := range tests {
		quick := t.Module == "." && t.Tag == "" && strings.HasPrefix(t.Name, "Test")
		if quick && !slices.Contains(folders, t.Dir) {
			folders = append(folders, t.Dir)
		}
	}
	return folders
}

// repeats runs each quick test of a package many times. No seed fixes the order of goroutines, so a single
// run can pass by chance.
func (d *drawer) repeats(scripts string, packages []string) func() (job, bool) {
	return d.each(packages, func(folder string) []string {
		return []string{"bash", filepath.Join(scripts, "tests"), "repeats", folder}
	})
}

// control runs the long comparison of the controlFolder.
func (d *drawer) control(clone string) func() (job, bool) {
	return func() (job, bool) {
		args := commandf("-tags %s -count=1 -timeout 0 . -run LongControl -seed %d", laws.HuntTag, d.seeds(1))
		folder := filepath.Join(clone, controlFolder)
		return job{args: append([]string{"go", "test", "-C", folder}, args...), units: 1}, true
	}
}

// live runs one test of the liveFolder.
func (d *drawer) live(clone, test string) func() (job, bool) {
	return func() (job, bool) {
		const flags = "-tags %s -count=1 ./%s -run ^%s$ -seed %d"
		args := commandf(flags, laws.HuntTag, liveFolder, test, d.seeds(1))
		return job{args: append([]string{"go", "test", "-C", clone}, args...), units: 1}, true
	}
}

// once draws only the first job. It is for tests without random choices.
func once(next func() (job, bool)) func() (job, bool) {
	drawn := 0
	return func() (job, bool) {
		j, ok := next()
		drawn++
		return j, ok && drawn == 1
	}
}
