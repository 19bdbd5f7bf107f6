package clienttest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/vmihailenco/msgpack/v5"

	"paxon/internal/envelope"
	"paxon/tob"
)

// clusterName is the name of every Cluster.
const clusterName = "fake"

func (m *Member) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/clients", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, map[string]any{"client": m.cluster.newClient(m.ID).String()})
	})
	mux.HandleFunc("POST /v1/broadcast", m.broadcast)
	mux.HandleFunc("POST /v1/stream", m.stream)
	mux.HandleFunc("GET /v1/deliveries", m.deliveries)
	mux.HandleFunc("GET /v1/status", func(w http.ResponseWriter, _ *http.Request) {
		m.cluster.mu.Lock()
		defer m.cluster.mu.Unlock()
		answer(w, map[string]any{
			"process": m.ID, "cluster": clusterName, "leader": 1, "nextBatch": m.cluster.next().Instance + 1,
			"delivered": len(m.cluster.log), "variant": "paxos",
		})
	})
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "ok\n") // If it is lost, the caller notices.
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Paxon-Cluster", clusterName)
		if m.isClosed() {
			refuse(w, http.StatusServiceUnavailable, "closed", "not delivered", "the process is closed")
			return
		}
		mux.ServeHTTP(w, r)
	})
}

func answer(w http.ResponseWriter, value any) {
	_ = json.NewEncoder(w).Encode(value) // If it is lost, the caller notices.
}

func refuse(w http.ResponseWriter, code int, status, outcome, reason string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	answer(w, map[string]string{"error": reason, "status": status, "outcome": outcome})
}

func malformed(w http.ResponseWriter, err error) {
	refuse(w, http.StatusBadRequest, "malformed", "not delivered", err.Error())
}

// gone returns a function that says whether a request has ended. It wakes the waits of the cluster when that
// happens.
func (m *Member) gone(ctx context.Context) (gone func() bool, stop func() bool) {
	stop = context.AfterFunc(ctx, func() { m.set(func() {}) })
	return func() bool { return ctx.Err() != nil }, stop
}

func (m *Member) broadcast(w http.ResponseWriter, r *http.Request) {
	payload, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	b := tob.Broadcast{Client: m.cluster.newClient(m.ID), Sequence: 1, Payload: payload}
	if name := r.Header.Get("Paxon-Client"); name != "" {
		var badSequence error
		b.Client, err = tob.ParseClient(name)
		b.Sequence, badSequence = strconv.ParseUint(r.Header.Get("Paxon-Sequence"), 10, 64)
		if b.Sequence == 0 && badSequence == nil {
			badSequence = errors.New("sequence 0: expected 1 for the first message")
		}
		if err := errors.Join(err, badSequence); err != nil {
			malformed(w, err)
			return
		}
	}
	gone, stop := m.gone(r.Context())
	defer stop()
	a, ok := m.deliver(b, gone)
	switch {
	case !ok && m.isClosed():
		refuse(w, http.StatusServiceUnavailable, "closed", "unknown", "the process has stopped")
	case !ok:
		panic(http.ErrAbortHandler)
	case a.Status == tob.TooLarge:
		refuse(w, http.StatusRequestEntityTooLarge, "too large", "not delivered", "payload too large")
	case a.Status != tob.Delivered:
		refuse(w, http.StatusConflict, a.Status.String(), "not delivered", "another message has its sequence")
	default:
		answer(w, map[string]any{"instance": a.Position.Instance, "offset": a.Position.Offset})
	}
}

func (m *Member) stream(w http.ResponseWriter, r *http.Request) {
	name, err := tob.ParseClient(r.Header.Get("Paxon-Client"))
	if err != nil {
		malformed(w, err)
		return
	}
	control := http.NewResponseController(w)
	if err := errors.Join(control.EnableFullDuplex(), control.Flush()); err != nil {
		panic(fmt.Sprintf("the test server cannot stream: %v", err))
	}
	gone, stop := m.gone(r.Context())
	defer stop()
	defer context.AfterFunc(m.stopped, func() {
		_ = control.SetReadDeadline(time.Now()) // This ends a wait for the next message.
	})()
	decode, encode := msgpack.NewDecoder(r.Body), msgpack.NewEncoder(w)
	for {
		b := tob.Broadcast{Client: name}
		_, err := decode.DecodeArrayLen()
		if errors.Is(err, io.EOF) {
			return
		}
		if err == nil {
			b.Sequence, err = decode.DecodeUint64()
		}
		if err == nil {
			b.Payload, err = decode.DecodeBytes()
		}
		if err != nil {
			panic(http.ErrAbortHandler)
		}
		a, ok := m.deliver(b, gone)
		if !ok {
			panic(http.ErrAbortHandler)
		}
		if m.isMute() {
			continue
		}
		err = encode.EncodeMulti([]any{
			a.Sequence, a.Status.String(), uint64(a.Position.Instance), uint64(a.Position.Offset),
		})
		if errors.Join(err, control.Flush()) != nil {
			return
		}
	}
}

func (m *Member) deliveries(w http.ResponseWriter, r *http.Request) {
	from, err := tob.ParsePosition(cmp.Or(r.URL.Query().Get("from"), "1/0"))
	if err != nil {
		malformed(w, err)
		return
	}
	if r.Header.Get("Accept") != "application/msgpack" {
		refuse(w, http.StatusNotAcceptable, "malformed", "", "the test server knows MessagePack alone")
		return
	}
	follow := r.URL.Query().Get("follow") != "false"
	marks := !follow && r.Header.Get(envelope.EndHeader) == envelope.EndMarked
	if marks {
		w.Header().Set(envelope.EndHeader, envelope.EndMarked)
	}
	gone, stop := m.gone(r.Context())
	defer stop()
	control, encode := http.NewResponseController(w), msgpack.NewEncoder(w)
	// An offset beyond the last message of an instance means the next instance, as at a process.
	earlier := int(min(from.Instance-1, math.MaxInt32/perInstance-1)) // The product must not overflow.
	first := earlier*perInstance + min(int(from.Offset), perInstance)
	end := len(m.cluster.Log())
	for i := first; control.Flush() == nil && (follow || i < end); i++ {
		found, ok := m.from(i, gone)
		if !ok {
			panic(http.ErrAbortHandler)
		}
		for _, d := range found {
			if encode.EncodeMulti([]any{
				uint64(d.Position.Instance), uint64(d.Position.Offset), d.Client.String(),
				d.Sequence, d.Payload,
			}) != nil {
				return
			}
		}
	}
	if marks {
		_, _ = w.Write(envelope.AppendEnd(nil, true)) // If it is lost, the caller notices.
	}
}
