package metrics

import (
	"maps"
	"sync"

	"paxon/node/secure"
)

// certificates are the files of TLS and of secrets that a process uses, by their key in its configuration.
type certificates struct {
	mu    sync.Mutex
	files map[string]func() filesState
}

// filesState is the state of the files of one key.
type filesState struct {
	secure.State
	tls bool
}

// WatchFiles exports the state of files that the program uses, under their key in the configuration: when the
// certificates in use expire, and whether the files on the disk are refused. It ignores nil. The files of the
// links, and those of a server of package node/api, are watched already.
func (m *Monitor) WatchFiles(key string, w *secure.Watch) {
	if w != nil {
		m.certificates.set(key, func() filesState {
			s := w.State()
			return filesState{s, !s.Expiry.IsZero()}
		})
	}
}

// WatchCertificate is WatchFiles for the files of a server whose secure.Watch is not at hand. It loads them
// as secure.Files.Server does. It ignores the zero Files.
func (m *Monitor) WatchCertificate(key string, files secure.Files) {
	if files.IsZero() {
		return
	}
	_, w, _ := files.WatchedServer(m.Log()) // Each scrape tries again after an error.
	m.certificates.set(key, func() filesState {
		if w == nil {
			var err error
			if _, w, err = files.WatchedServer(m.Log()); err != nil {
				end, _ := files.Expiry() // It is zero if a file is unreadable.
				return filesState{secure.State{Expiry: end, Refused: err}, true}
			}
		}
		return filesState{w.State(), true}
	})
}

func (c *certificates) set(key string, look func() filesState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.files[key] = look
}

// states looks at all files. Only one call runs at a time.
func (c *certificates) states() map[string]filesState {
	c.mu.Lock()
	all := maps.Clone(c.files)
	c.mu.Unlock()
	states := map[string]filesState{}
	for key, look := range all {
		states[key] = look()
	}
	return states
}

func collectFiles(out emitter, states map[string]filesState) {
	for key, s := range states {
		out.flag("paxon_files_refused",
			"1 if the files on the disk cannot be used, so that the last good ones stay in use.",
			s.Refused != nil, "key", key)
		if s.tls {
			out.gauge("paxon_certificate_expiry_timestamp_seconds",
				"When the certificate in use or its CA expires, 0 if none is in use.",
				float64(max(s.Expiry.Unix(), 0)), "key", key)
		}
	}
}
