package clustercmd

import (
	"io"
	"os"
	"regexp"
	"slices"

	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/cli"
	"paxon/internal/tooling/launch"
	"paxon/process"
	"paxon/seasons"
)

// sequenceName matches the file of any process's sequence.
var sequenceName = regexp.MustCompile(`^\d+\.log$`)

// spareInput refuses a run that would write a sequence over a file of its input. The error is a
// *cli.UsageError.
func (o Options) spareInput(variant seasons.Variant, dir string, files []string, stdin io.Reader) error {
	inputs := statInput(files, stdin)
	for n := 1; n <= o.Processes; n++ {
		if id := process.ID(n); !variant.Roles.Learns(id) || slices.Contains(o.liars(), id) {
			continue // It gets no file.
		}
		path := launch.Path(dir, n, ".log")
		sequence, err := os.Stat(path)
		if err != nil {
			continue
		}
		if slices.ContainsFunc(inputs, func(input os.FileInfo) bool { return os.SameFile(input, sequence) }) {
			return cli.Usagef("%s is an input, and the sequence of process %d would replace it: "+
				"expected another directory as --out", path, n)
		}
	}
	return nil
}

// statInput describes the files that cluster.OpenInput reads.
func statInput(files []string, stdin io.Reader) (all []os.FileInfo) {
	for _, name := range files {
		if info, err := os.Stat(name); err == nil {
			all = append(all, info)
		}
	}
	if file, is := stdin.(*os.File); is && (len(files) == 0 || slices.Contains(files, "-")) {
		if info, err := file.Stat(); err == nil {
			all = append(all, info)
		}
	}
	return all
}

// noteLeftovers names the files beside the sequences that could pass for those of further processes.
func noteLeftovers(notes io.Writer, dir string, report cluster.Report) {
	var written []string
	for _, m := range report.Members {
		written = append(written, m.File)
	}
	cli.NoteLeftovers(notes, dir, sequenceName, written)
}
