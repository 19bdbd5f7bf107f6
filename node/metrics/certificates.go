package metrics

import (
	"maps"
	"sync"

	"paxon/node/secure"
)

// certificates are the files of TLS that a process uses, by their key in its configuration.
type certificates struct {
	mu    sync.Mutex
	files map[string]secure.Files
}

// WatchCertificate exports when files of TLS expire, under their key in the configuration. It ignores the
// zero Files. The files in the configuration of a node.Node or node.Registers are watched already.
func (m *Monitor) WatchCertificate(key string, files secure.Files) {
	m.certificates.mu.Lock()
	defer m.certificates.mu.Unlock()
	if !files.IsZero() {
		m.certificates.files[key] = files
	}
}

// expiries reads the files, and returns their ends in seconds since 1970. An unreadable file has 0, so that
// the alert for expiry also fires for it.
func (c *certificates) expiries() (map[string]int64, error) {
	c.mu.Lock()
	all := maps.Clone(c.files)
	c.mu.Unlock()
	ends := map[string]int64{}
	for key, files := range all {
		ends[key] = 0
		if end, err := files.Expiry(); err == nil {
			ends[key] = end.Unix()
		}
	}
	return ends, nil
}

func collectExpiries(out emitter, ends map[string]int64) {
	for key, end := range ends {
		out.gauge("paxon_certificate_expiry_timestamp_seconds",
			"When the certificate or its CA expires, 0 if a file is unreadable.", float64(end), "key", key)
	}
}
