package owner

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/process"
)

// FileName is the name of the file that names the owner of a folder.
const FileName = "owner"

// maxBytes bounds what is read of that file.
const maxBytes = 4 << 10

// Owner is a process with its directory. The zero Owner stands for an unknown one.
type Owner struct {
	Process process.ID
	// Directory is the random name of the directory. It tells apart clusters with the same name.
	Directory string
	Cluster   string
}

func (o Owner) String() string {
	return fmt.Sprintf("%v of the cluster %q (directory %s)", o.Process, o.Cluster, o.Directory)
}

// Line returns the stored form of the owner.
func (o Owner) Line() string { return fmt.Sprintf("%d %s %q", o.Process, o.Directory, o.Cluster) }

// Parse reads a Line. It returns the zero Owner for any other text.
func Parse(line string) (o Owner) {
	if _, err := fmt.Sscanf(line, "%d %s %q", &o.Process, &o.Directory, &o.Cluster); err != nil {
		return Owner{}
	}
	return o
}

func (o Owner) text() string { return o.Line() + "\n" + durable.Checksum([]byte(o.Line())) + "\n" }

// Read returns the owner of a folder. It is unknown if the folder or the file is missing, or the file is
// damaged.
func Read(fs vfs.FS, folder string) (Owner, error) {
	f, err := fs.Open(fs.PathJoin(folder, FileName))
	if errors.Is(err, os.ErrNotExist) {
		return Owner{}, nil
	} else if err != nil {
		return Owner{}, err
	}
	text, err := io.ReadAll(io.LimitReader(f, maxBytes))
	line, _, _ := strings.Cut(string(text), "\n")
	o := Parse(line)
	if o.text() != string(text) {
		o = Owner{}
	}
	return o, errors.Join(err, f.Close())
}

// Claim makes o the owner of a folder, durably when it returns. It writes nothing if o is the owner already.
func (o Owner) Claim(fs vfs.FS, folder string) error {
	if found, err := Read(fs, folder); err != nil || found == o {
		return err
	}
	return durable.Replace(fs, fs.PathJoin(folder, FileName), []byte(o.text()))
}
