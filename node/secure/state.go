package secure

import (
	"bytes"
	"crypto/x509"
	"slices"
	"sync"
	"time"

	"paxon/node/link"
)

// State tells of files that a process uses.
type State struct {
	// Expiry is when the certificates in use stop working. It is zero for secrets, and if none is in use.
	Expiry time.Time
	// Refused is the *FileError of the files as they are now. The last good ones are then in use.
	Refused error
}

// Watch observes the files behind a Network, a server or Secrets. Nil stands for no files. It is safe for
// concurrent use.
type Watch struct {
	look    func() State
	current func() *credentials // Nil for secrets. It returns nil if the files were never good.
	last    func() *credentials // The same without a look at the files.
}

// State looks at the files as a new connection does. So it takes new files into use, or logs why not. It
// blocks while the disk does.
func (w *Watch) State() State {
	if w == nil {
		return State{}
	}
	return w.look()
}

const (
	// pollEvery is the time between two looks of Poll.
	pollEvery = time.Second
	// stopTime is how long the end of Poll waits for a look.
	stopTime = time.Second
)

// Poll looks at files every second, so that the log tells of refused ones without a connection. Stop waits
// for its goroutine, but a second at most: on a blocked file system the goroutine ends once its look returns.
// Stop may be called again.
func Poll(watches ...*Watch) (stop func()) {
	watches = slices.DeleteFunc(slices.Clone(watches), func(w *Watch) bool { return w == nil })
	if len(watches) == 0 {
		return func() {}
	}
	stopping, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for ticks := time.Tick(pollEvery); ; {
			select {
			case <-ticks:
			case <-stopping:
				return
			}
			for _, w := range watches {
				w.look()
			}
		}
	}()
	return sync.OnceFunc(func() {
		close(stopping)
		select {
		case <-stopped:
		case <-time.After(stopTime):
		}
	})
}

// WatchOf returns the Watch of a result of Network or WaryNetwork, and nil for any other network.
func WatchOf(n link.Network) *Watch {
	secured, ok := n.(*network)
	if !ok {
		return nil
	}
	opened := func(get func(*watched[*credentials]) *credentials) func() *credentials {
		return func() *credentials {
			if files, err := secured.open(); err == nil {
				return get(files)
			}
			return nil
		}
	}
	return &Watch{func() State {
		files, err := secured.open()
		if err != nil {
			return State{Refused: err}
		}
		return watchOf(files).look()
	}, opened((*watched[*credentials]).current), opened((*watched[*credentials]).last)}
}

func watchOf(files *watched[*credentials]) *Watch {
	return &Watch{func() State {
		c, refused := files.look()
		return State{c.end, refused}
	}, files.current, files.last}
}

// Watch returns the Watch of the file of secrets, and nil if there is none.
func (s *Secrets) Watch() *Watch {
	if s == nil || s.accepted.files[0].path == "" {
		return nil
	}
	return &Watch{look: func() State {
		_, refused := s.accepted.look()
		return State{Refused: refused}
	}}
}

// endOf returns when a chain stops working, with some trusted CAs. One of the two may be empty. The CAs that
// have signed the chain count, and of several the one that lasts longest. If none has, the CAs are only for
// the other side, and all count.
func endOf(chain, trusted []*x509.Certificate) time.Time {
	signers := signersOf(chain, trusted)
	if len(signers) == 0 {
		signers = trusted
	}
	if len(signers) > 0 {
		chain = append(slices.Clip(chain), longestLived(signers))
	}
	if len(chain) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(chain, byEnd).NotAfter
}

// signersOf returns the trusted CAs that have signed a certificate of a chain, or are part of it.
func signersOf(chain, trusted []*x509.Certificate) []*x509.Certificate {
	return slices.DeleteFunc(slices.Clone(trusted), func(ca *x509.Certificate) bool {
		return !slices.ContainsFunc(chain, func(c *x509.Certificate) bool {
			return c.Equal(ca) || bytes.Equal(c.RawIssuer, ca.RawSubject) && c.CheckSignatureFrom(ca) == nil
		})
	})
}

func longestLived(all []*x509.Certificate) *x509.Certificate { return slices.MaxFunc(all, byEnd) }

func byEnd(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }
