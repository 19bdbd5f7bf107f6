package labcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"paxon/command/internal/cli"
	"paxon/command/internal/labcmd/project"
	"paxon/process"
	"paxon/teach/labs/judge"
	"paxon/teach/page"
)

// Files and folders that paxon lab makes in the folder of the project.
const (
	transcriptFile = "run.txt"
	dataFolder     = "data"
)

// readProject reads all files of the term project, with text as UTF-8. It leaves out what tools have made.
func readProject(dir string) (submission, error) {
	const mostFiles, most = 10_000, 128 << 20
	root, err := os.OpenRoot(dir)
	if err != nil {
		return submission{}, err
	}
	defer root.Close() //nolint:errcheck // A folder has nothing to lose.
	s, left := submission{project: files{}, links: map[string]string{}}, int64(most)
	own := regexp.MustCompile(`^(run\.txt|hints\.txt|verdict\.svg|data/p[123](\.jsonl)?)$`)
	var walk func(folder string) error
	read := func(name string, e fs.DirEntry) error {
		path := filepath.Join(dir, name)
		info, err := e.Info()
		switch {
		case isLitter(e.Name()) || own.MatchString(name):
		case err != nil:
			return err
		case name == "target" || e.IsDir() && isMade(path):
			s.omitted = append(s.omitted, name)
		case info.Size() > left && !e.IsDir() || len(s.project)+len(s.links) >= mostFiles:
			return fmt.Errorf("%s is too much: expected at most 10,000 files, with %d MiB in all", path,
				most>>20)
		case e.IsDir():
			s.links[name] = ""
			return walk(name)
		case info.Mode().IsRegular():
			left -= info.Size()
			if s.project[name], err = readText(path, most); err != nil { // It is no text, or not UTF-8.
				s.project[name], err = os.ReadFile(path)
			}
			return err
		default:
			s.links[name], err = root.Readlink(name)
			if _, lost := root.Stat(name); err != nil || name == project.CommandsFile ||
				lost != nil && !errors.Is(lost, fs.ErrNotExist) {
				return fmt.Errorf("%s is a device, or a link that leads outside: expected a plain file", path)
			}
		}
		return nil
	}
	walk = func(folder string) error {
		entries, err := os.ReadDir(filepath.Join(dir, folder))
		for _, e := range entries {
			if err == nil {
				err = read(filepath.Join(folder, e.Name()), e)
			}
		}
		return err
	}
	err = walk(".")
	return s, err
}

// isMade says whether a folder is a cache, a virtual environment of Python, or the page of --out.
func isMade(dir string) bool {
	has := func(file string) bool {
		_, err := os.Stat(filepath.Join(dir, file))
		return err == nil
	}
	return has("CACHEDIR.TAG") || has("pyvenv.cfg") || has("engine.js") && page.CheckFolder(dir) == nil ||
		slices.Contains([]string{".gradle", ".cache", ".idea"}, filepath.Base(dir))
}

func omission(names []string) string { return "Left out: " + few(names) + "." }

// prepare copies the project into a new folder, and builds it.
func (s submission) prepare(ctx context.Context, dir string, memory uint64) (project.Program, error) {
	for name, target := range s.links {
		path := filepath.Join(dir, name)
		var err error
		if target == "" {
			err = os.MkdirAll(path, 0o700)
		} else if err = os.MkdirAll(filepath.Dir(path), 0o700); err == nil {
			err = os.Symlink(target, path)
		}
		if err != nil {
			return project.Program{}, err
		}
	}
	return project.Prepare(ctx, s.project, dir, memory)
}

// judgeProject builds the program of a submission, and gives it to an exam that lacks only the program.
func (l Limits) judgeProject(ctx context.Context, s submission, e project.Exam) (judge.Result, error) {
	self, noSelf := os.Executable()
	dir, err := os.MkdirTemp("", "paxon-lab-")
	if err = cmp.Or(noSelf, err); err != nil {
		return judge.Result{}, err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // A temporary file that stays changes no verdict.
	limited, cancel := project.Within(ctx, l.Timeout, "the build")
	defer cancel()
	e.Progress("the build")
	e.Program, err = s.prepare(limited, filepath.Join(dir, "program"), l.Memory<<20)
	switch refusal, refused := errors.AsType[*project.Refusal](err); {
	case refused:
		return project.Refused(refusal.Text, refusal.Output), nil
	case err != nil:
		return judge.Result{}, err
	}
	e.Timeout, e.Serve = l.Timeout, []string{self, "lab", "serve"}
	return e.Judge(ctx)
}

// Runs chooses among the runs of the term project. Zero is the default of each field.
type Runs struct {
	Stage, Runs int
	Seed        uint64
}

func (r Runs) check(isProject bool) error {
	switch {
	case r != Runs{} && !isProject:
		return cli.Usagef("--stage, --seed or --runs: expected them only for the lab log")
	case r.Stage < 0 || r.Stage > project.Stages:
		return cli.Usagef("--stage %d: expected 1 to %d", r.Stage, project.Stages)
	case r.Runs < 0 || r.Runs > 1_000_000:
		return cli.Usagef("--runs %d: expected 1 to 1000000", r.Runs)
	case r.Seed > 1<<62:
		return cli.Usagef("--seed %d: expected the number from a verdict", r.Seed)
	}
	return nil
}

func (c *checking) exam(describe func(step string)) project.Exam {
	e := project.Exam{
		Stage: c.Stage, Seed: max(1, c.Seed), Runs: c.Runs.Runs, Workers: runtime.GOMAXPROCS(0),
		Keyed: c.Key != "", Folder: c.Dir, Progress: describe,
	}
	if c.Seed != 0 && !e.Keyed {
		e.Runs = max(1, e.Runs)
	}
	return e
}

// Serve is the options of paxon lab serve.
type Serve struct {
	Dir      string
	ID, Port int
}

// Run runs the program of the term project as one of three real processes, until the context ends.
func (o Serve) Run(ctx context.Context, in io.Reader, out, notes io.Writer) error {
	if asked, err := project.ServeIfAsked(ctx); asked {
		return err
	}
	s, err := readSubmission(o.Dir)
	switch {
	case o.ID < 1 || o.ID > 3:
		return cli.Usagef("--id %d: expected 1, 2 or 3", o.ID)
	case o.Port < 1 || o.Port > 65533:
		return cli.Usagef("--port %d: expected 1 to 65533", o.Port)
	case err != nil:
		return &cli.UsageError{Err: err}
	case s.project == nil:
		return cli.Usagef("%s has no %s: expected a folder of paxon lab start log", o.Dir,
			project.CommandsFile)
	}
	h := project.Host{ID: process.ID(o.ID), Ports: []int{o.Port, o.Port + 1, o.Port + 2}}
	// The port comes first, because it keeps a second process from the same files.
	socket, err := net.ListenUDP("udp", project.Loopback(h.Ports[o.ID-1]))
	if err != nil {
		return fmt.Errorf("%w: expected a free port; end the other %v, or give all another --port", err, h.ID)
	}
	defer socket.Close() //nolint:errcheck // A socket has nothing to lose.
	dir := filepath.Join(o.Dir, dataFolder, h.ID.String())
	if h.File, err = dir+".jsonl", os.RemoveAll(dir); err != nil {
		return err
	}
	if h.Program, err = s.prepare(ctx, dir, 1<<30); err != nil {
		return err
	}
	cli.Say(notes, "%v is process %d, with its records in %s. Each line that you type is a request.\n", h.ID,
		os.Getpid(), h.File)
	return h.Serve(ctx, socket, in, out, notes)
}

// projectNote says in a grade why a stage has failed. It names no seed.
func projectNote(r judge.Result) string {
	if r.Verdict.Passed {
		return ""
	}
	lines := strings.Split(r.Verdict.Output, "\n")
	return strings.Join(strings.Fields(plain(r.Verdict.Text)+" "+lines[len(lines)-1]), " ")
}
