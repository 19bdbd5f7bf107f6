package journal

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"paxon/machine"
	"paxon/node"
	"paxon/node/storage"
	"paxon/register"
)

const backupPath = path + "backup"

// Salvage writes a backup from the storage of a stopped replica of the form Memory. The instances below the
// result are known to be decided.
func Salvage(ctx context.Context, dir string, w io.Writer) (register.Instance, error) {
	version, err := installed(dir)
	if err != nil {
		return 0, err
	}
	s, err := node.OpenSurvivor(dir, storage.Options{})
	if err != nil {
		return 0, err
	}
	err = machine.SalvageBackup(ctx, s, version, &memory{}, w)
	return s.Decided, errors.Join(err, s.Close())
}

// Backup writes the backup of the replica at a URL. It needs no quorum.
func Backup(ctx context.Context, server string, w io.Writer) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, server+backupPath, http.NoBody)
	if err != nil {
		return err
	}
	request.Close = true
	response, err := new(http.Transport).RoundTrip(request)
	if err != nil {
		return err
	}
	defer response.Body.Close() //nolint:errcheck // It is only read.
	if response.StatusCode != http.StatusOK {
		reason, _ := io.ReadAll(response.Body) // A part of the reason is better than none.
		return fmt.Errorf("the replica has given no backup: %s", reason)
	}
	_, err = io.Copy(w, response.Body)
	return err
}

// serveBackup leaves a cut backup after a late failure, and Begin refuses that.
func (s *Server) serveBackup(w http.ResponseWriter, r *http.Request) {
	if _, err := s.replica.Backup(machine.AllowStale(r.Context()), w); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

// Begin prepares the empty storage of a founder for a new cluster that continues a backup.
func Begin(process node.Config, backup io.Reader) error {
	return machine.Begin(shrink(process, false), backup)
}
