package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
)

// line is what a job writes into the ledger.
type line struct {
	Fence   uint64
	By, Run string
}

// ledger is the resource outside of the cluster. It keeps its last line in memory. A database would read that
// line and write the next one in one transaction.
type ledger struct {
	keep func(line)

	mu   sync.Mutex
	last line
}

// write keeps a line, unless it comes from an earlier job or repeats the last run.
func (l *ledger) write(next line) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if next.Fence < l.last.Fence {
		return fmt.Errorf("fence %d: expected at least %d: a later job has begun", next.Fence, l.last.Fence)
	}
	if next.Run != l.last.Run {
		l.keep(next)
	}
	l.last = next
	return nil
}

// serveLines serves the write method of a ledger.
func serveLines(write func(line) error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		var next line
		if err := json.NewDecoder(http.MaxBytesReader(w, q.Body, 4<<10)).Decode(&next); err != nil {
			http.Error(w, "expected a line as JSON: "+err.Error(), http.StatusBadRequest)
		} else if err := write(next); err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
		}
	})
}

// record sends a line to the ledger at an address.
func record(ctx context.Context, address string, l line) error {
	text, _ := json.Marshal(l) // Strings and numbers never fail.
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+address, bytes.NewReader(text))
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(q)
	if err != nil {
		return err
	}
	reason, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("the ledger answered %s: %s", response.Status, bytes.TrimSpace(reason))
	}
	return errors.Join(err, response.Body.Close())
}
