package walk

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/machine"
)

// databaseName is the file of a database. It lies beside the directory of its process.
const databaseName = "database"

// database is a list as a Durable machine. A crash takes all since the last Sync.
type database struct {
	*list
	files vfs.FS

	mu      sync.Mutex
	written content
}

type content struct {
	Values []string
	Mark   []byte
}

func (d *database) Open() ([]byte, error) {
	f, err := d.files.Open(databaseName)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	err = errors.Join(json.NewDecoder(f).Decode(&d.written), f.Close())
	d.values = d.written.Values
	return d.written.Mark, err
}

func (d *database) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(d.Apply(b.Command()))
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.written = content{d.values, b.Mark()}
}

func (d *database) Sync() error {
	d.mu.Lock()
	written := d.written
	d.mu.Unlock()
	return durable.ReplaceBy(d.files, databaseName, func(w io.Writer) error {
		return json.NewEncoder(w).Encode(written)
	})
}
