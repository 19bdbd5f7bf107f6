package sim

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/sim/liar"
	"paxon/tob"
)

// The first two fields of a schedule's file. Each version has only added to the one before, so one reader
// serves them all.
const (
	scheduleFormat  = "paxon schedule"
	scheduleVersion = 7
)

// mostScheduleBytes is how long a schedule's file may be.
const mostScheduleBytes = 1 << 26

// span is a time in a file, such as "1.5ms".
type span time.Duration

func (s span) MarshalText() ([]byte, error) { return []byte(time.Duration(s).String()), nil }

func (s *span) UnmarshalText(text []byte) error {
	d, err := time.ParseDuration(string(text))
	if err != nil {
		return fmt.Errorf("time %q: expected one such as 1.5ms", text)
	}
	*s = span(d)
	return nil
}

// jsonSchedule is a schedule's file without its interventions.
type jsonSchedule struct {
	Format    string     `json:"format"`
	Version   int        `json:"version"`
	Variant   string     `json:"variant"`
	Processes int        `json:"processes"`
	Spares    int        `json:"spares,omitempty"`
	Disks     int        `json:"disks,omitempty"`
	Duration  span       `json:"duration"`
	Bound     span       `json:"bound"`
	Steps     uint64     `json:"steps,omitempty"`
	Limits    jsonLimits `json:"limits"`
	Switches  []Switch   `json:"switches,omitempty"`
	Lines     []Line     `json:"lines,omitempty"`
	Seed      uint64     `json:"seed"`
	Property  string     `json:"property,omitempty"`
	Detail    string     `json:"detail,omitempty"`
	Level     Level      `json:"level,omitempty"`
	Events    int        `json:"events,omitempty"`
}

type jsonLimits struct {
	Payload           int    `json:"payload"`
	Pending           int    `json:"pending"`
	PendingBytes      int    `json:"pendingBytes"`
	Batch             int    `json:"batch"`
	Window            uint64 `json:"window"`
	Ahead             uint64 `json:"ahead"`
	Update            int    `json:"update"`
	CheckpointBytes   int    `json:"checkpointBytes"`
	CheckpointBatches uint64 `json:"checkpointBatches"`
	ClientIdle        uint64 `json:"clientIdle"`
	Clients           int    `json:"clients"`
}

type jsonIntervention struct {
	At       span              `json:"at"`
	Rank     int               `json:"rank,omitempty"`
	Act      Act               `json:"act"`
	Process  process.ID        `json:"process,omitempty"`
	Disk     int               `json:"disk,omitempty"`
	From     process.ID        `json:"from,omitempty"`
	To       process.ID        `json:"to,omitempty"`
	Message  string            `json:"message,omitempty"`
	Nth      int               `json:"nth,omitempty"`
	Links    []jsonLink        `json:"links,omitempty"`
	Client   int               `json:"client,omitempty"`
	Sequence uint64            `json:"sequence,omitempty"`
	Instance register.Instance `json:"instance,omitempty"`
	Round    uint64            `json:"round,omitempty"`
	Place    int               `json:"place,omitempty"`
	Payload  string            `json:"payload,omitempty"`
	More     []string          `json:"more,omitempty"`
	Edit     *jsonEdit         `json:"edit,omitempty"`
	Lie      liar.Lie          `json:"lie,omitempty"`
	Seed     uint64            `json:"seed,omitempty"`
	Sees     [2][]process.ID   `json:"sees,omitzero"`
	Kept     int               `json:"kept,omitempty"`
	For      *span             `json:"for,omitempty"` // Nil for none; 0 is a time as well.
}

type jsonLink [2]process.ID

type jsonEdit struct {
	Add        []process.ID `json:"add,omitempty"`
	Learn      []process.ID `json:"learn,omitempty"`
	Remove     []process.ID `json:"remove,omitempty"`
	Leader     process.ID   `json:"leader,omitempty"`
	Window     uint64       `json:"window,omitempty"`
	ClientIdle uint64       `json:"clientIdle,omitempty"`
	Clients    int          `json:"clients,omitempty"`

	AddDisks    []string `json:"addDisks,omitempty"` // Their names.
	RemoveDisks []int    `json:"removeDisks,omitempty"`
}

// Write writes the schedule as JSON, with a line for each intervention.
func (s Schedule) Write(out io.Writer) error {
	head, err := encoded(jsonSchedule{
		Format: scheduleFormat, Version: scheduleVersion, Variant: s.Variant, Spares: s.Spares,
		Processes: s.Processes, Disks: s.Disks, Duration: span(s.Duration), Bound: span(s.Bound),
		Steps: s.Steps, Limits: jsonLimits(s.Limits), Seed: s.Seed, Property: s.Property,
		Detail: s.Detail, Level: s.Level, Events: s.Events, Switches: s.Switches, Lines: s.Lines,
	}, "  ")
	if err != nil {
		return fmt.Errorf("write the schedule: %w", err)
	}
	lines := make([]string, 0, len(s.Interventions))
	for _, i := range s.Interventions {
		line, err := encoded(i.toJSON(), "")
		if err != nil {
			return fmt.Errorf("write the schedule: %w", err)
		}
		lines = append(lines, "    "+line)
	}
	_, err = fmt.Fprintf(out, "%s,\n  \"interventions\": [\n%s\n  ]\n}\n",
		strings.TrimSuffix(head, "\n}"), strings.Join(lines, ",\n"))
	if err != nil {
		return fmt.Errorf("write the schedule: %w", err)
	}
	return nil
}

func encoded(value any, indent string) (string, error) {
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", indent)
	err := encoder.Encode(value)
	return strings.TrimSuffix(out.String(), "\n"), err
}

func (i Intervention) toJSON() jsonIntervention {
	j := jsonIntervention{
		At: span(i.At), Act: i.Act, Process: i.Process, Disk: i.Disk, From: i.From, To: i.To,
		Message: i.Message, Nth: i.Nth, Client: i.Client, Sequence: i.Sequence,
		Payload: i.Payload, More: i.More, Kept: i.Kept,
		Rank: i.Rank, Instance: i.Instance, Round: i.Round, Place: i.Place,
		Lie: i.Lie, Seed: i.Seed, Sees: i.Sees,
	}
	if length := span(i.For); length != 0 || i.lasts() {
		j.For = &length
	}
	if e := i.Edit; i.Act == ActEdit {
		j.Edit = &jsonEdit{
			e.Add, e.Learn, e.Remove, e.Leader, e.Limits.Window, e.Limits.ClientIdle, e.Limits.Clients,
			nil, e.RemoveDisks,
		}
		for _, d := range e.AddDisks {
			j.Edit.AddDisks = append(j.Edit.AddDisks, d.Name)
		}
	}
	for _, l := range i.Links {
		j.Links = append(j.Links, jsonLink{l.From, l.To})
	}
	return j
}

// lasts says whether an intervention needs a For, even if that is 0.
func (i Intervention) lasts() bool {
	switch i.Act {
	case ActDelay, ActCopy, ActDisk, ActCut, ActStall, ActPause:
		return !i.byHand()
	default:
		return false
	}
}

func (j jsonIntervention) intervention() Intervention {
	i := Intervention{
		At: time.Duration(j.At), Act: j.Act, Process: j.Process, Disk: j.Disk, From: j.From,
		To: j.To, Message: j.Message, Nth: j.Nth, Client: j.Client, Sequence: j.Sequence,
		Payload: j.Payload, More: j.More, Kept: j.Kept,
		Rank: j.Rank, Instance: j.Instance, Round: j.Round, Place: j.Place,
		Lie: j.Lie, Seed: j.Seed, Sees: [2][]process.ID{listOf(j.Sees[0]), listOf(j.Sees[1])},
	}
	if j.For != nil {
		i.For = time.Duration(*j.For)
	}
	if e := j.Edit; e != nil && j.Act == ActEdit {
		i.Edit = tob.Edit{
			Add: listOf(e.Add), Learn: listOf(e.Learn), Remove: listOf(e.Remove), Leader: e.Leader,
			Limits:      tob.Agreed{Window: e.Window, ClientIdle: e.ClientIdle, Clients: e.Clients},
			RemoveDisks: append([]int(nil), e.RemoveDisks...),
		}
		for _, name := range e.AddDisks {
			i.Edit.AddDisks = append(i.Edit.AddDisks, process.SharedDisk{Name: name})
		}
	}
	for _, l := range j.Links {
		i.Links = append(i.Links, Link{l[0], l[1]})
	}
	return i
}

// listOf is a copy of some processes, nil for none.
func listOf(some []process.ID) []process.ID { return append([]process.ID(nil), some...) }

// ReadSchedule reads what Write has written. Play does not panic with a composition for which Check returns
// nil. A file has at most 64 MiB, and 1,048,576 interventions.
func ReadSchedule(in io.Reader) (Schedule, error) {
	text, err := io.ReadAll(io.LimitReader(in, mostScheduleBytes+1))
	if err != nil {
		return Schedule{}, fmt.Errorf("read the schedule: %w", err)
	}
	if len(text) > mostScheduleBytes {
		return Schedule{}, fmt.Errorf("schedule: more than %d bytes: expected fewer",
			mostScheduleBytes)
	}
	var kind struct {
		Format  string `json:"format"`
		Version int    `json:"version"`
	}
	if err := json.Unmarshal(text, &kind); err != nil {
		return Schedule{}, fmt.Errorf("schedule: %w", at(text, err))
	}
	if kind.Format != scheduleFormat {
		return Schedule{}, fmt.Errorf("schedule: format %q: expected %q", kind.Format, scheduleFormat)
	}
	if kind.Version < 1 || kind.Version > scheduleVersion {
		return Schedule{}, fmt.Errorf("schedule: version %d: expected 1 to %d; "+
			"play it with the paxon that wrote it", kind.Version, scheduleVersion)
	}
	var file struct {
		jsonSchedule
		Interventions json.RawMessage `json:"interventions"`
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&file); err != nil {
		return Schedule{}, fmt.Errorf("schedule: %w", at(text, err))
	}
	s := Schedule{
		Variant: file.Variant, Processes: file.Processes, Spares: file.Spares, Disks: file.Disks,
		Duration: time.Duration(file.Duration), Bound: time.Duration(file.Bound),
		Steps: file.Steps, Limits: tob.Limits(file.Limits), Seed: file.Seed,
		Property: file.Property, Detail: file.Detail, Level: file.Level, Events: file.Events,
		Switches: append([]Switch(nil), file.Switches...), Lines: append([]Line(nil), file.Lines...),
	}
	if s.Interventions, err = s.readInterventions(text, file.Interventions); err != nil {
		return Schedule{}, fmt.Errorf("schedule: %w", err)
	}
	return s, s.Valid()
}

// at adds the line to an error of the decoder, if that is known.
func at(text []byte, err error) error {
	offset := int64(-1)
	if syntax, is := errors.AsType[*json.SyntaxError](err); is {
		offset = syntax.Offset
	}
	if mismatch, is := errors.AsType[*json.UnmarshalTypeError](err); is {
		offset = mismatch.Offset
	}
	if offset < 0 || offset > int64(len(text)) {
		return err
	}
	return fmt.Errorf("line %d: %w", 1+bytes.Count(text[:offset], []byte("\n")), err)
}
