package page

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/cli/browser"

	"paxon/internal/ports"
)

// Listening is the options of ListenAndServe.
type Listening struct {
	Port     int  // 0 for any free one.
	Fallback bool // A free port serves if Port cannot be used.
	Browser  bool // The user's browser opens the page.
	// Ready hears the URL as soon as it works. It may be nil.
	Ready func(url string)
	// Note hears of a fallback, and of a browser that did not open. It may be nil.
	Note func(format string, args ...any)
}

// ListenAndServe serves the site on 127.0.0.1 until the context ends, and then returns nil. It calls Ready
// and Note on the caller's goroutine.
func (s *Server) ListenAndServe(ctx context.Context, o Listening) error {
	listener, err := o.listen()
	if err != nil {
		return err
	}
	server := &http.Server{Handler: s, ReadHeaderTimeout: time.Minute}
	ended, opened := make(chan error, 1), make(chan error, 1)
	go func() { ended <- server.Serve(listener) }()
	url := "http://" + listener.Addr().String() + "/"
	if o.Ready != nil {
		o.Ready(url)
	}
	if o.Browser {
		go func() { opened <- browser.OpenURL(url) }() // It may return only when the browser ends.
	}
	for {
		select {
		case err := <-opened:
			if err != nil && ctx.Err() == nil {
				o.note("no browser opened (%v): open %s yourself", err, url)
			}
		case err := <-ended:
			return fmt.Errorf("serve %s: %w", url, err)
		case <-ctx.Done():
			return server.Close() // Shutdown would wait for event streams.
		}
	}
}

func (o Listening) listen() (net.Listener, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(o.Port))
	switch {
	case err == nil:
		return listener, nil
	case o.Fallback:
		o.note("port %d is not free, so the page and its links have another", o.Port)
		return Listening{}.listen()
	}
	return nil, fmt.Errorf("%w: %s", err, ports.Advice(err))
}

func (o Listening) note(format string, args ...any) {
	if o.Note != nil {
		o.Note(format, args...)
	}
}
