package teachcmd

import (
	"math"
	"net/url"
	"slices"
	"strings"

	"paxon/command/internal/cli"
	"paxon/internal/tooling/course"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/page"
)

// DefaultPort is the same everywhere, so that a link works on another machine that runs the command.
const DefaultPort = 7296

// Options is the command line. Most fields are the flags of the same names.
type Options struct {
	Program   cli.Program
	Arguments []string
	Given     []string // The names of the flags that the command line has.
	Note      func(format string, args ...any)

	Out       string
	Port      int
	NoBrowser bool
	List      bool

	Variant, Level string
	Processes      int

	Stories []string
	Lecture string
	Source  string

	For, URL, Words string
}

func (o *Options) library() teach.Library { return teach.Library{Catalog: o.Program.Catalog} }

// given returns the first of some flags that the command line has, or "".
func (o *Options) given(flags ...string) string {
	for _, flag := range flags {
		if slices.Contains(o.Given, flag) {
			return flag
		}
	}
	return ""
}

// runFlag returns a given flag that describes a new run, or "".
func (o *Options) runFlag() string { return o.given("variant", "level", "processes") }

// checkCombination refuses flags and arguments that would have no effect.
func (o *Options) checkCombination() error {
	switch {
	case len(o.Arguments) > 1:
		return cli.Usagef("%d arguments: expected at most one story, schedule or link", len(o.Arguments))
	case len(o.Arguments) > 0 && o.runFlag() != "":
		return cli.Usagef("--%s with %.60q, which has its own run: expected one of the two",
			o.runFlag(), o.Arguments[0])
	case o.List && (len(o.Arguments) > 0 || o.runFlag() != "" ||
		o.given("out", "port", "source", "for", "url", "words") != ""):
		return cli.Usagef("--list makes no page: expected only --stories or --lecture with it")
	case o.Out != "" && o.given("port") != "":
		return cli.Usagef("--port with --out, which serves nothing: expected one of the two")
	case o.Source != "" && o.Program.Catalog == nil:
		return cli.Usagef("--source: %s has no seasons of its own; to name a clone, set PAXON_SOURCE",
			o.Program.Name)
	}
	return nil
}

// course is how the files beside the page are made.
func (o *Options) course() (c course.Course, err error) {
	c.Library, c.URL, c.Students = o.library(), o.URL, strings.EqualFold(o.For, "students")
	if c.Words, err = tell.ParseWords(o.Words); err != nil {
		return c, cli.Usagef("--%w", err)
	}
	if o.given("url") == "" && o.URL == "" {
		return c, nil
	}
	u, err := url.Parse(o.URL)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" ||
		strings.Contains(o.URL, "#") {
		return c, cli.Usagef(
			"--url %.80q: expected the address of the page, as in https://example.org/paxos/", o.URL)
	}
	if !strings.HasSuffix(u.Path, "/") && !strings.HasSuffix(u.Path, ".html") {
		u.Path += "/"
	}
	c.URL = u.String()
	return c, nil
}

func (o *Options) checkValues() error {
	switch {
	case o.Port < 0 || o.Port > math.MaxUint16:
		return cli.Usagef("--port %d: expected 0 to %d", o.Port, math.MaxUint16)
	case o.given("processes") != "" && (o.Processes < 1 || o.Processes > teach.MostProcesses):
		return cli.Usagef("--processes %d: expected 1 to %d", o.Processes, teach.MostProcesses)
	case o.Level != "" && !slices.Contains(sim.Levels(), sim.Level(o.Level)):
		return cli.Usagef("--level %q: expected one of %s", o.Level, cli.List(sim.Levels()))
	case !slices.Contains([]string{"", "teachers", "students"}, strings.ToLower(o.For)):
		return cli.Usagef("--for %.20q: expected teachers or students", o.For)
	case o.given("out") != "" && o.Out == "":
		return cli.Usagef("--out is empty: expected the name of a folder")
	case slices.Contains(o.Stories, ""):
		return cli.Usagef("--stories is empty: expected the name of a folder")
	case o.Out != "":
		if err := page.CheckFolder(o.Out); err != nil {
			return cli.Usagef("--out: %w", err)
		}
	}
	return cli.CheckDirectory("source", o.Source)
}
