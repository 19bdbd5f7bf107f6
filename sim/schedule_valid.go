package sim

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim/liar"
	"paxon/tob"
)

// Bounds of what a schedule may ask for, so that playing it ends.
const (
	mostScheduled = 63 // Processes, or shared disks.
	longest       = time.Hour
	mostLimit     = 1 << 20
	mostRate      = 1 << 30 // Bytes a second.
)

// Check says why a composition cannot play the schedule, nil if it can.
func (s Schedule) Check(v seasons.Variant) error {
	if err := v.WithAnyQuorums().Check(s.Processes); err != nil {
		return fmt.Errorf("schedule: %w", err)
	}
	p := planFor(v)
	if s.Edited() && p.fixed != "" {
		return fmt.Errorf("schedule: edits: expected none in a run of %s, where %s", p.name, p.fixed)
	}
	if r := p.relaxed; s.Level == LevelRegister && r.roundless || s.Level == LevelConsensus && r.proposeless {
		return fmt.Errorf("schedule: level %s: expected %s, for %s decides without that part",
			s.Level, LevelAll, p.name)
	}
	liars := p.trust.admits(p.name, s.Processes, len(s.Liars()))
	if err := cmp.Or(liars, p.trust.check(p.name, s), p.medium.check(p.name, s)); err != nil {
		return fmt.Errorf("schedule: %w", err)
	}
	return nil
}

// Valid says what is wrong with a schedule, whichever composition plays it. It is nil if nothing is.
func (s Schedule) Valid() error {
	switch {
	case s.Processes < 1 || s.Processes > mostScheduled:
		return fmt.Errorf("schedule: processes %d: expected 1 to %d", s.Processes, mostScheduled)
	case s.Spares < 0 || s.Spares > mostScheduled-s.Processes:
		return fmt.Errorf("schedule: spares %d: expected 0 to %d", s.Spares, mostScheduled-s.Processes)
	case s.Edited() && s.Level != "":
		return fmt.Errorf("schedule: edits at the level %.20q: expected no level", s.Level)
	case s.Disks < 0 || s.Disks > mostScheduled:
		return fmt.Errorf("schedule: disks %d: expected 0 to %d", s.Disks, mostScheduled)
	case s.Events < 0 || s.Events > MostEvents:
		return fmt.Errorf("schedule: events %d: expected 0 to %d", s.Events, MostEvents)
	case s.Level != "" && !slices.Contains(Levels(), s.Level):
		return fmt.Errorf("schedule: level %.20q: expected one of %v", s.Level, Levels())
	case s.Duration < 0 || s.Duration == 0 && !s.stepwise() || s.Duration > longest ||
		s.Bound <= 0 || s.Bound > longest:
		return fmt.Errorf("schedule: duration %v and bound %v: expected more than 0s, at most %v",
			s.Duration, s.Bound, longest)
	case !validLimits(s.Limits):
		return fmt.Errorf("schedule: limits %+v: expected 1 to %d each, and ahead above window",
			s.Limits, mostLimit)
	}
	if err := s.validLinks(); err != nil {
		return fmt.Errorf("schedule: %w", err)
	}
	if s.Edited() && s.Disks > 0 {
		s.Disks = mostScheduled // Edits add disks.
	}
	s.Processes += s.Spares // An intervention may name a spare like any other process.
	for n, i := range s.Interventions {
		if err := s.validIntervention(i); err != nil {
			return fmt.Errorf("schedule: intervention %d, %s: %w", n+1, i.Act, err)
		}
	}
	return nil
}

func (s Schedule) validLinks() error {
	for _, name := range s.Switches {
		if known := append(switches(), diagnosed, OwnNames); !slices.Contains(known, name) {
			return fmt.Errorf("switch %.20q: expected one of %v", name, known)
		}
	}
	if n := s.Processes + s.Spares; len(s.Lines) > 0 && (len(s.Lines) != n || s.Level != "") {
		return fmt.Errorf("%d lines: expected none, or %d and no level", len(s.Lines), n)
	}
	for _, l := range s.Lines {
		if min(l.Up, l.Down, l.Queue) < 1 || max(l.Up, l.Down, l.Queue) > mostRate {
			return fmt.Errorf("line %+v: expected 1 to %d each", l, mostRate)
		}
	}
	return nil
}

func validLimits(l tob.Limits) bool {
	for _, n := range []uint64{
		uint64(l.Payload), uint64(l.Pending), uint64(l.PendingBytes), uint64(l.Batch), l.Window,
		l.Ahead, uint64(l.Update), uint64(l.CheckpointBytes), l.CheckpointBatches, l.ClientIdle,
		uint64(l.Clients),
	} {
		if n < 1 || n > mostLimit {
			return false
		}
	}
	return l.Ahead > l.Window
}

// validIntervention says what is wrong with an intervention.
func (s Schedule) validIntervention(i Intervention) error {
	switch {
	case i.byHand() && (!slices.Contains(handActs(), i.Act) || i.For != 0):
		return fmt.Errorf("rank %d, for %v: expected one of %v, without a length", i.Rank, i.For, handActs())
	case !i.byHand() && s.Level != "":
		return fmt.Errorf("rank %d at the level %s: expected a rank from 1", i.Rank, s.Level)
	case !i.byHand() && !slices.Contains(acts(), i.Act):
		return fmt.Errorf("unknown act: expected one of %v", acts())
	case i.At < 0 || i.At > longest || i.For < 0 || i.For > longest:
		return fmt.Errorf("at %v for %v: expected 0s to %v", i.At, i.For, longest)
	case i.Nth < 0 || i.Kept < 0 || i.Rank < 0 || i.Place < 0 || i.Client < 0 || i.Client > math.MaxInt32:
		return errors.New("a negative number: expected 0 or more")
	case int(max(i.Process, i.From, i.To)) > s.Processes && s.validPlace(i) == nil:
		return fmt.Errorf("process %d: expected 1 to %d", max(i.Process, i.From, i.To), s.Processes)
	}
	for _, l := range i.Links {
		if !s.has(l.From) || !s.has(l.To) {
			return fmt.Errorf("a link from %v to %v: expected p1 to p%d", l.From, l.To, s.Processes)
		}
	}
	return s.validPlace(i)
}

// validPlace says what is wrong with the process, the disk or the link of an intervention.
func (s Schedule) validPlace(i Intervention) error {
	switch i.Act {
	case ActLoss, ActDelay, ActCopy:
		if !s.has(i.From) || !s.has(i.To) || i.From == i.To || i.Message == "" {
			return fmt.Errorf("message %q from %v to %v: expected a message, from one of p1 to p%d "+
				"to another", i.Message, i.From, i.To, s.Processes)
		}
	case ActCut, ActElect, ActHeal, ActNow, ActHold, ActMove:
	case ActMend:
		if i.Disk < 0 || i.Disk > s.Disks {
			return fmt.Errorf("disk %d: expected 1 to %d, or none", i.Disk, s.Disks)
		}
	case ActVanish:
		if i.Disk < 1 || i.Disk > s.Disks {
			return fmt.Errorf("disk %d: expected 1 to %d", i.Disk, s.Disks)
		}
	case ActStall, ActDisk:
		if (i.Process == 0) == (i.Disk == 0) || i.Process != 0 && !s.has(i.Process) ||
			i.Disk < 0 || i.Disk > s.Disks {
			return fmt.Errorf("process %d, disk %d: expected the one, 1 to %d, or the other, 1 to %d",
				i.Process, i.Disk, s.Processes, s.Disks)
		}
	case ActEdit:
		e := i.Edit
		named := slices.Concat(e.Add, e.Learn, e.Remove)
		return s.validProcesses(append(named, i.Process, cmp.Or(e.Leader, 1))...)
	case ActTwins, ActLie:
		return s.validLie(i)
	case ActFailover, ActHint, ActPause:
		return s.validUpset(i)
	case ActBroadcast:
		if !s.has(i.Process) || slices.Contains(i.payloads(), "") {
			return fmt.Errorf("payloads %q at process %d: expected payloads, at one of 1 to %d",
				i.payloads(), i.Process, s.Processes)
		}
		if i.Client > 0 && len(i.More) > 0 {
			return fmt.Errorf("payloads %q of client %d: expected one, or no client",
				i.payloads(), i.Client)
		}
	default:
		return s.validProcesses(i.Process)
	}
	return nil
}

// validProcesses names the first of some processes that the schedule does not have.
func (s Schedule) validProcesses(some ...process.ID) error {
	for _, p := range some {
		if !s.has(p) {
			return fmt.Errorf("process %d: expected 1 to %d", p, s.Processes)
		}
	}
	return nil
}

func (s Schedule) validLie(i Intervention) error {
	if err := s.validProcesses(slices.Concat(i.Sees[0], i.Sees[1], []process.ID{i.Process})...); err != nil {
		return err
	}
	switch {
	case i.Act == ActTwins:
	case i.byHand() && (i.Payload == "" || i.To == i.Process):
		return fmt.Errorf("payload %q from %v to %v: expected a payload, for another process or for all",
			i.Payload, i.Process, i.To)
	case !i.byHand() && !slices.Contains(liar.Lies(), i.Lie):
		return fmt.Errorf("lie %.20q: expected one of %v", i.Lie, liar.Lies())
	}
	return nil
}

func (s Schedule) validUpset(i Intervention) error {
	switch _, known := settings()[i.Message]; {
	case i.Act == ActFailover && !known:
		return fmt.Errorf("setting %.20q: expected %s, %s or %s", i.Message, byTimeout, byHints, byDoubt)
	case i.Act != ActFailover && !s.has(i.Process):
		return fmt.Errorf("process %d: expected 1 to %d", i.Process, s.Processes)
	case i.Act == ActHint && (!s.has(i.From) || i.From == i.Process):
		return fmt.Errorf("a hint about %v at %v: expected another one of p1 to p%d",
			i.From, i.Process, s.Processes)
	case i.Act == ActPause && i.Message != "" && i.Message != timersFirst:
		return fmt.Errorf("message %.20q: expected %s, or none", i.Message, timersFirst)
	}
	return nil
}

func (s Schedule) has(p process.ID) bool { return p >= 1 && int(p) <= s.Processes }
