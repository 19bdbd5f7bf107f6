package command_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/backupcmd"
	"paxon/node"
	"paxon/process"
)

// patience bounds each wait. Only a failing test takes so long.
const patience = time.Minute

var silent = backupcmd.Streams{Out: io.Discard, Notes: io.Discard}

// fetch is "paxon backup --to".
func fetch(t *testing.T, file string, stale bool, to ...string) error {
	t.Helper()
	b := backupcmd.Backup{Stale: stale, Timeout: patience}
	flags := pflag.NewFlagSet("backup", pflag.ContinueOnError)
	b.Connection.AddFlags(flags, "")
	require.NoError(t, flags.Set("to", strings.Join(to, ",")))
	return b.Take(t.Context(), file, silent)
}

// fromDirectory is "paxon backup --dir".
func fromDirectory(t *testing.T, file, dir string) error {
	t.Helper()
	b := backupcmd.Backup{Dir: dir}
	return b.Take(t.Context(), file, silent)
}

// restoredName returns the name of the new cluster, as "paxon backup --verify" prints it.
func restoredName(t *testing.T, file string) string {
	t.Helper()
	var out strings.Builder
	require.NoError(t, backupcmd.Verify(t.Context(), file, backupcmd.Streams{Out: &out, Notes: io.Discard}))
	name := regexp.MustCompile(`"cluster: (\S+)"`).FindStringSubmatch(out.String())
	require.NotNil(t, name, out.String())
	return name[1]
}

// founder is the configuration of a process of a restored cluster.
type founder struct {
	cluster string
	id      process.ID
	peers   map[process.ID]string
}

// restore is "paxon restore" into a new directory, which it returns. The variables complete the founder.
func (f founder) restore(t *testing.T, file string, variables ...string) string {
	t.Helper()
	var peers []string
	for id, address := range f.peers {
		peers = append(peers, fmt.Sprintf("%d=%s", id, address))
	}
	dir := filepath.Join(t.TempDir(), "data")
	variables = append(variables, "PAXON_CLUSTER="+f.cluster, "PAXON_DIR="+dir,
		fmt.Sprintf("PAXON_PROCESS=%d", f.id), "PAXON_PEERS="+strings.Join(peers, ","))
	from := node.Source{Environment: variables}
	require.NoError(t, backupcmd.Restore{From: from}.Run(t.Context(), file, silent))
	return dir
}

// create writes a file, and removes it after an error.
func create(file string, write func(*os.File) error) error {
	f, err := os.Create(file)
	if err != nil {
		return err
	}
	err = errors.Join(write(f), f.Close())
	if err != nil {
		return errors.Join(err, os.Remove(file))
	}
	return nil
}

// serve returns the URL of a handler.
func serve(t *testing.T, h http.Handler) string {
	t.Helper()
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return s.URL
}

// export copies the directory of a process of package nodetest to where a command can read it.
func export(t *testing.T, files vfs.FS, id process.ID) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "data")
	_, err := vfs.Clone(files, vfs.Default, id.String(), dir)
	require.NoError(t, err)
	return dir
}
