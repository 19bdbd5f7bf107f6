package page

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// Server serves a site to browsers on this machine. Set its fields before the first request.
type Server struct {
	// Watch makes open pages reload after an Update that changes the site.
	Watch bool
	// OnHint hears the number of each hint that a learner opens, from 1 on. Calls may overlap. It may be nil.
	OnHint func(number int)

	routes  http.Handler
	current atomic.Pointer[edition]
}

// edition is a site between two updates.
type edition struct {
	Site
	files    map[string][]byte // All but engine.js, which has the version.
	hashes   map[string]string // Of the files.
	version  string
	outdated chan struct{} // The next update closes it.
}

// NewServer makes a server for a site.
func NewServer(site Site) *Server {
	s, routes := &Server{}, http.NewServeMux()
	routes.HandleFunc("GET /{name...}", s.file)
	routes.HandleFunc("GET /"+zipFolder+".zip", s.archive)
	routes.HandleFunc("GET /changes", s.changes)
	routes.HandleFunc("POST /hint", s.hint)
	s.routes = http.NewCrossOriginProtection().Handler(routes)
	s.Update(site)
	return s
}

// Update replaces the site. Any goroutine may call it. Equal sites have the same version.
func (s *Server) Update(site Site) {
	e := &edition{
		Site: site, files: site.common(), hashes: map[string]string{}, outdated: make(chan struct{}),
	}
	maps.Copy(e.files, site.Engine.programs())
	for name, data := range e.files {
		e.hashes[name] = hash(data)
	}
	e.version = hash(fmt.Append(nil, e.hashes, hash(site.Engine.Exec))) // Package fmt sorts the keys.
	if old := s.current.Swap(e); old != nil {
		close(old.outdated)
	}
}

func hash(data []byte) string { return fmt.Sprintf("%.8x", sha256.Sum256(data)) }

// ServeHTTP answers a request. It refuses other names than those of the loopback interface, against DNS
// rebinding. It takes any port, so that a forwarded one works.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	host := (&url.URL{Host: r.Host}).Hostname()
	if !strings.EqualFold(host, "localhost") && !net.ParseIP(host).IsLoopback() {
		http.Error(w, fmt.Sprintf("host %q: expected 127.0.0.1 or localhost; "+
			"for other machines, publish the folder of paxon teach --out", host), http.StatusForbidden)
		return
	}
	w.Header().Set("Cache-Control", "no-cache")
	s.routes.ServeHTTP(w, r)
}

func (s *Server) file(w http.ResponseWriter, r *http.Request) {
	e, name := s.current.Load(), cmp.Or(r.PathValue("name"), indexFile)
	data, found := e.files[name]
	tag := e.hashes[name]
	if name == engineFile {
		data = e.Engine.script(s.Watch, "version: "+strconv.Quote(e.version))
		tag = hash(data)
	} else if !found {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("ETag", strconv.Quote(tag))
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(data))
}

func (s *Server) archive(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/zip")
	_ = s.current.Load().writeZip(w) // It fails only if the browser has gone.
}

func (s *Server) changes(w http.ResponseWriter, r *http.Request) {
	if !s.Watch {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	for {
		e := s.current.Load()
		_, err := fmt.Fprintf(w, "data: %s\n\n", e.version)
		if err != nil || http.NewResponseController(w).Flush() != nil {
			return
		}
		select {
		case <-e.outdated:
		case <-r.Context().Done():
			return
		}
	}
}

func (s *Server) hint(w http.ResponseWriter, r *http.Request) {
	text := r.URL.Query().Get("n")
	number, err := strconv.Atoi(text)
	if err != nil || number < 1 {
		http.Error(w, fmt.Sprintf("hint %.20q: expected a number from 1 on", text), http.StatusBadRequest)
		return
	}
	if s.OnHint != nil {
		s.OnHint(number)
	}
	w.WriteHeader(http.StatusNoContent)
}
