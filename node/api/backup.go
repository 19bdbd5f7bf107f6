package api

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"strconv"
	"time"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/register"
)

const (
	// backupType is the media type of backups.
	backupType = "application/octet-stream"
	// mostBackups is how many backups are written at a time. Each holds some batches, or a snapshot.
	mostBackups = 4
	// backupLag is the lag at which a backup ends. It keeps the process from truncating its history.
	backupLag = 10 * time.Minute
)

func (h *handler) backupRoutes() []route {
	return []route{{method: http.MethodGet, path: "/v1/backup", serve: h.backup}}
}

func (h *handler) backup(w http.ResponseWriter, r *http.Request) {
	options, err := backupOptionsOf(r)
	if err != nil {
		answerError(w, err)
		return
	}
	w.Header().Set("Content-Type", backupType)
	if r.Method == http.MethodHead {
		return
	}
	deadline := time.Now().Add(cmp.Or(options.Wait, defaultTimeout))
	waiting, cancel := context.WithDeadline(r.Context(), deadline)
	defer cancel()
	turn := h.backups.Share(1)
	if turn.Pace = paceOf(r); !turn.Grow(waiting, 1) {
		answerError(w, refusal(http.StatusServiceUnavailable, "busy",
			"%d other backups are being written: try again later, or at another process", mostBackups))
		return
	}
	defer turn.Release()
	go func() {
		for wait.For(r.Context(), time.Minute) == nil && !turn.Pace.CloseAt(backupLag) {
		}
	}()
	options.Wait = max(time.Until(deadline), 1)
	out := &begun{Writer: w}
	err = h.save(r.Context(), out, options)
	switch {
	case err == nil:
	case out.yes:
		breakOff(w, r)
	case errors.Is(err, node.ErrNoQuorum):
		answerError(w, refusal(http.StatusServiceUnavailable, "no quorum", "%w", err))
	default:
		answerError(w, err)
	}
}

// backupOptionsOf reads the query of a request for a backup.
func backupOptionsOf(r *http.Request) (o node.BackupOptions, err error) {
	query := r.URL.Query()
	for key, values := range query {
		if len(values) != 1 || key != "stale" && key != "timeout" && key != "from" {
			return o, malformed("query %s=%q: expected stale and timeout, or also from, each at most once",
				key, values)
		}
	}
	if query.Has("stale") {
		if o.Stale, err = strconv.ParseBool(query.Get("stale")); err != nil {
			return o, malformed("query stale=%q: expected true or false", query.Get("stale"))
		}
	}
	if query.Has("timeout") {
		if o.Wait, err = time.ParseDuration(query.Get("timeout")); err != nil || o.Wait <= 0 {
			return o, malformed("query timeout=%q: expected a time such as 30s", query.Get("timeout"))
		}
	}
	if query.Has("from") {
		from, err := strconv.ParseUint(query.Get("from"), 10, 63)
		if o.From = register.Instance(from); err != nil || from == 0 {
			return o, malformed("query from=%.80q: expected an instance, 1 or more", query.Get("from"))
		}
	}
	return o, nil
}

// begun remembers whether a part of the answer was sent.
type begun struct {
	io.Writer
	yes bool
}

func (b *begun) Write(p []byte) (int, error) {
	b.yes = true
	return b.Writer.Write(p)
}
