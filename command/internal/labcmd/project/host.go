package project

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"paxon/internal/text"
	"paxon/internal/tooling/lockstep"
	"paxon/process"
)

// Host runs a program as a real process, with UDP on the loopback interface, a file and real timers.
type Host struct {
	Program
	ID    process.ID
	Ports []int // By ID − 1.
	File  string
	// Yields slows the clock while nothing is delivered. So the program's time-outs grow until they fit a
	// machine with busy processors or slow fsyncs.
	Yields bool
}

// unflushed is how long a record stays in the process. A killed process loses nothing that the kernel has,
// so only a kill in this time acts like a power cut.
const unflushed = 3 * time.Millisecond

// slowest is how many times longer a timer of a Host that yields may take.
const slowest = 10

// hosting is a running Host.
type hosting struct {
	Host
	socket *net.UDPConn
	file   *os.File
	out    io.Writer

	// The clock runs only while the host waits, so steps take no time, as in the simulator.
	now, delivered   time.Duration
	timers           map[string]time.Duration
	writes           []json.RawMessage
	flush            <-chan time.Time // Nil without writes.
	ready            []lockstep.Event
	durable, entries int
}

// Serve takes each line of in as a request, and prints each delivery with its position. It ends with the
// context, or with an error.
func (h Host) Serve(ctx context.Context, socket *net.UDPConn, in io.Reader, out, notes io.Writer) error {
	ctx, h.troubled = context.WithCancelCause(ctx)
	defer h.troubled(nil)
	err := h.serve(ctx, socket, in, out, notes)
	if trouble, is := errors.AsType[Trouble](context.Cause(ctx)); is {
		return trouble
	}
	return err
}

func (h Host) serve(ctx context.Context, socket *net.UDPConn, in io.Reader, out, notes io.Writer) error {
	file, records, err := openRecords(h.File)
	if err != nil {
		h.abort(Trouble(err.Error()))
		return err
	}
	defer closeAll(file)
	program, err := h.start(ctx, false)
	if err != nil {
		return fmt.Errorf("%v %w", h.ID, err)
	}
	defer program.kill()
	s := &hosting{Host: h, socket: socket, file: file, out: out, timers: map[string]time.Duration{}}
	e := lockstep.Event{Kind: lockstep.Start, ID: h.ID, Seed: 1 + rand.Uint32N(1<<30), Records: records}
	for n := range h.Ports {
		e.Nodes = append(e.Nodes, process.ID(n+1))
	}
	inputs := s.listen(ctx, in)
	for step := 1; err == nil; step++ {
		e.Step, e.Now = step, s.now.Milliseconds()
		a, failure := program.ask(e)
		if failure != nil && ctx.Err() == nil {
			return errors.New(strings.TrimSpace(fmt.Sprintf("%v %v\n%s", h.ID, failure, program.lastLines())))
		}
		for _, line := range a.Log {
			_, _ = fmt.Fprintln(notes, text.Printable(line)) // A log that is lost changes nothing.
		}
		if err = s.carryOut(a); err == nil {
			e, err = s.next(ctx, inputs)
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// openRecords reads a file with a record in each line. It drops a last line that a kill has torn.
func openRecords(path string) (*os.File, []json.RawMessage, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return nil, nil, err
	}
	all, err := io.ReadAll(file)
	all, records := all[:bytes.LastIndexByte(all, '\n')+1], []json.RawMessage{}
	for line := range bytes.Lines(all) {
		if records = append(records, line); err == nil && !json.Valid(line) {
			err = fmt.Errorf("%s, line %d: expected JSON; remove the folder to begin anew", path,
				len(records))
		}
	}
	if err == nil {
		folder, unopened := os.Open(filepath.Dir(path))
		err = errors.Join(unopened, file.Truncate(int64(len(all))), file.Sync(), folder.Sync(),
			folder.Close())
	}
	if err != nil {
		closeAll(file)
	}
	return file, records, err
}

// listen passes on the lines of the user, and the datagrams of the peers.
func (s *hosting) listen(ctx context.Context, in io.Reader) <-chan lockstep.Event {
	inputs := make(chan lockstep.Event)
	pass := func(e lockstep.Event) {
		select {
		case inputs <- e:
		case <-ctx.Done():
		}
	}
	go func() {
		for lines := bufio.NewScanner(in); lines.Scan(); {
			if value := strings.TrimSpace(lines.Text()); value != "" {
				pass(lockstep.Event{Kind: lockstep.Request, Value: value})
			}
		}
	}()
	_ = s.socket.SetWriteBuffer(1 << 20) // The default of macOS is below MostBody.
	go func() {
		for buffer := make([]byte, lockstep.MostBody); ; {
			n, from, err := s.socket.ReadFromUDP(buffer)
			if err != nil {
				return
			}
			if peer := slices.Index(s.Ports, from.Port); peer >= 0 && json.Valid(buffer[:n]) {
				body := bytes.Clone(buffer[:n])
				pass(lockstep.Event{Kind: lockstep.Message, From: process.ID(peer + 1), Body: body})
			}
		}
	}()
	return inputs
}

// Loopback is the address of a port on this machine.
func Loopback(port int) *net.UDPAddr { return &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port} }

func (s *hosting) carryOut(a lockstep.Answer) error {
	for _, value := range a.Deliver {
		s.entries, s.delivered = s.entries+1, s.now
		if _, err := fmt.Fprintf(s.out, "%d %q\n", s.entries, value); err != nil {
			return err
		}
	}
	for _, l := range a.Send {
		if l.To == s.ID {
			s.ready = append(s.ready, lockstep.Event{Kind: lockstep.Message, From: s.ID, Body: l.Body})
		} else {
			_, _ = s.socket.WriteToUDP(l.Body, Loopback(s.Ports[l.To-1])) // A message may be lost.
		}
	}
	if s.writes = append(s.writes, a.Store...); len(s.writes) > 0 && s.flush == nil {
		s.flush = time.After(unflushed)
	}
	for _, t := range a.Timers {
		if delete(s.timers, t.Name); t.After != nil {
			s.timers[t.Name] = s.now + t.Delay()
		}
	}
	if len(s.timers) > lockstep.MostTimers || len(s.ready)+len(s.writes) > 10_000 {
		return fmt.Errorf("%v floods: it has %d timers, %d unfinished writes and %d events that wait", s.ID,
			len(s.timers), len(s.writes), len(s.ready))
	}
	return nil
}

// next waits for an event.
func (s *hosting) next(ctx context.Context, inputs <-chan lockstep.Event) (e lockstep.Event, err error) {
	for len(s.ready) == 0 && err == nil {
		first, due := "", s.now+time.Hour
		for name, at := range s.timers {
			if at < due {
				first, due = name, at
			}
		}
		pace, began := 1, time.Now()
		if s.Yields {
			pace = min(slowest, 1+int((s.now-s.delivered).Seconds()))
		}
		flushes := false
		select {
		case <-ctx.Done():
			return e, ctx.Err()
		case e = <-inputs:
			s.ready = append(s.ready, e)
		case <-s.flush:
			flushes = true
		case <-time.After((due - s.now) * time.Duration(pace)):
			if delete(s.timers, first); first != "" {
				s.ready = append(s.ready, lockstep.Event{Kind: lockstep.Timer, Name: first})
			}
		}
		if s.now = min(due, s.now+time.Since(began)/time.Duration(pace)); flushes {
			err = s.sync()
		}
	}
	if err == nil {
		e, s.ready = s.ready[0], s.ready[1:]
	}
	return e, errors.Join(err, ctx.Err())
}

func (s *hosting) sync() error {
	var lines []byte
	for _, record := range s.writes {
		s.durable++
		lines = append(append(lines, record...), '\n')
		s.ready = append(s.ready, lockstep.Event{Kind: lockstep.Stored, Count: s.durable})
	}
	s.writes, s.flush = nil, nil
	_, err := s.file.Write(lines)
	if err = errors.Join(err, s.file.Sync()); err != nil {
		s.abort(Trouble(err.Error()))
	}
	return err
}
