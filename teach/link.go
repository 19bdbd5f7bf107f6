package teach

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Link is a run at one of its events, as the fragment of a URL has it. Defaults are left out:
//
//	run=paxos&seen=5c1f09aa&level=consensus&events=9&do=call,r1,p1,mpropose,k1,vX;crash,t500us,r2,p1&at=9
//
// The hash comes early, and "at" comes last. So a link that was cut short can be told from a whole one.
type Link struct {
	Schedule sim.Schedule
	At       int
	// Hash is Run.Hash at that event. Another version of the code may run differently. It may be empty.
	Hash string
	// Story and Step name the step that the run has begun from, counted from 1. A link to the step itself
	// has no variant. Story is empty outside of a story.
	Story string
	Step  int
	// Of is the number of steps, with the task: story=fast-flow&step=4&of=8. A link with a run has it, and so
	// says whether that run is from the task. Without it, Step is counted as in Story.Earlier.
	Of int
	// Cut says that the end of the text was missing. Fragment ignores it.
	Cut bool
}

// mostLinkBytes is how long a link may be. Browsers take no longer ones.
const mostLinkBytes = 2 << 20

// slot is a value in a link, with its key.
type slot struct {
	key   string
	value any // A pointer.
}

// seed is that of a recorded run, which gives its parts their clocks and randomness. It may take all 64 bits.
type seed uint64

func (s *seed) read(text string) error {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return fmt.Errorf("%.30q: expected a number", text)
	}
	*s = seed(n)
	return nil
}

func (l *Link) slots() []slot {
	s, m := &l.Schedule, &l.Schedule.Limits
	return []slot{
		{"story=", &l.Story},
		{"step=", &l.Step},
		{"of=", &l.Of},
		{"run=", &s.Variant},
		{"seen=", &l.Hash},
		{"level=", &s.Level},
		{"n=", &s.Processes},
		{"disks=", &s.Disks},
		{"seed=", (*seed)(&s.Seed)},
		{"faults=", &s.Duration},
		{"bound=", &s.Bound},
		{"events=", &s.Events},
		{"payload=", &m.Payload},
		{"pending=", &m.Pending},
		{"pendingBytes=", &m.PendingBytes},
		{"batch=", &m.Batch},
		{"window=", &m.Window},
		{"ahead=", &m.Ahead},
		{"update=", &m.Update},
		{"checkpointBytes=", &m.CheckpointBytes},
		{"checkpointBatches=", &m.CheckpointBatches},
		{"clientIdle=", &m.ClientIdle},
		{"clients=", &m.Clients},
		{"switches=", &s.Switches},
		{"lines=", &s.Lines},
		{"do=", &s.Interventions},
		{"at=", &l.At},
	}
}

func slotsOf(i *sim.Intervention) []slot {
	return []slot{
		{"t", &i.At},
		{"r", &i.Rank},
		{"p", &i.Process},
		{"m", &i.Message},
		{"a", &i.From},
		{"b", &i.To},
		{"n", &i.Nth},
		{"d", &i.Disk},
		{"f", &i.For},
		{"l", &i.Links},
		{"s", &i.Kept},
		{"c", &i.Client},
		{"q", &i.Sequence},
		{"i", &i.Instance},
		{"k", &i.Round},
		{"o", &i.Place},
		{"v", &i.Payload},
		{"w", &i.More},
	}
}

func usualLink() *Link { return &Link{Schedule: sim.NewSchedule(seasons.Variant{}, "", 3)} }

// Fragment is the link without its "#".
func Fragment(l Link) string {
	texts := differing(l.slots(), usualLink().slots())
	if l.At == 0 && (l.Hash != "" || len(l.Schedule.Interventions) > 0) {
		texts = append(texts, "at=0")
	}
	return strings.Join(texts, "&")
}

// differing writes the slots that do not have their usual values.
func differing(slots, usual []slot) (texts []string) {
	for n, s := range slots {
		if text := written(s.value); text != written(usual[n].value) {
			texts = append(texts, s.key+text)
		}
	}
	return texts
}

func written(value any) string {
	var parts []string
	switch v := value.(type) {
	case *time.Duration:
		return strings.Replace(v.String(), "µ", "u", 1)
	case *[]sim.Intervention:
		for _, i := range *v {
			fields := differing(slotsOf(&i), slotsOf(&sim.Intervention{}))
			parts = append(parts, strings.Join(slices.Insert(fields, 0, string(i.Act)), ","))
		}
		return strings.Join(parts, ";")
	case *[]sim.Link:
		for _, l := range *v {
			parts = append(parts, fmt.Sprintf("%d-%d", l.From, l.To))
		}
		return strings.Join(parts, ":")
	case *[]sim.Line:
		for _, l := range *v {
			parts = append(parts, fmt.Sprintf("u%d,d%d,q%d", l.Up, l.Down, l.Queue))
		}
		return strings.Join(parts, ":")
	case *[]sim.Switch:
		for _, name := range *v {
			parts = append(parts, written(&name))
		}
		return strings.Join(parts, ":")
	case *[]string:
		for _, text := range *v {
			parts = append(parts, written(&text))
		}
		return strings.Join(parts, ":")
	}
	v := reflect.ValueOf(value).Elem()
	if v.Kind() == reflect.String {
		return escaped(v.String())
	}
	return fmt.Sprintf("%d", v.Interface())
}

// escaped is percent-encoding that keeps the names of variants readable. Package net/url would add to the
// download.
func escaped(text string) string {
	var b []byte
	for _, c := range []byte(text) {
		if lower := c | 0x20; 'a' <= lower && lower <= 'z' || strings.IndexByte("0123456789+-./_", c) >= 0 {
			b = append(b, c)
		} else {
			b = fmt.Appendf(b, "%%%02X", c)
		}
	}
	return string(b)
}

// ParseLink reads a fragment, or a whole URL, also as programs for mail and chat pass it on. Library.Follow
// checks the schedule.
func ParseLink(text string) (Link, error) {
	if len(text) > mostLinkBytes {
		return Link{}, fmt.Errorf("a link of %d bytes: expected at most %d; shorten the run", len(text),
			mostLinkBytes)
	}
	l, fields := usualLink(), linkFields(text)
	l.Cut = cutShort(fields)
	switch err := fill(l.slots(), fields); {
	case err != nil && l.Cut:
		return Link{}, fmt.Errorf("%w (it has %w)", errCut, err)
	case err != nil:
		return Link{}, fmt.Errorf("the link has %w; copy the whole link again", err)
	}
	return *l, nil
}

var errCut = errors.New("the link is incomplete: expected &at= and a number at its end; " +
	"copy the whole link again")

// cutShort says whether a link has begun a run and lacks its end. Links of earlier releases end with their
// hash, which never follows the variant directly.
func cutShort(fields []string) bool {
	place := func(key string) int {
		return slices.IndexFunc(fields, func(f string) bool { return strings.HasPrefix(f, key) })
	}
	hash, at := place("seen="), place("at=")
	if at >= 0 {
		return fields[at] == "at="
	}
	return hash < place("do=") || hash >= 0 && hash == place("run=")+1
}

func fill(slots []slot, texts []string) error {
	for _, text := range texts {
		n := slices.IndexFunc(slots, func(s slot) bool { return strings.HasPrefix(text, s.key) })
		if n < 0 {
			return fmt.Errorf("%.30q: expected a key such as %s or %s", text, slots[0].key, slots[3].key)
		}
		if err := read(slots[n].value, text[len(slots[n].key):]); err != nil {
			return err
		}
	}
	return nil
}

func read(value any, text string) error {
	switch v := value.(type) {
	case *[]sim.Intervention:
		return readList(v, text, ";", func(i *sim.Intervention, text string) error {
			fields := strings.Split(text, ",")
			i.Act = sim.Act(fields[0])
			return fill(slotsOf(i), fields[1:])
		})
	case *[]sim.Link:
		return readList(v, text, ":", func(l *sim.Link, text string) error {
			from, to, _ := strings.Cut(text, "-")
			if err := read(&l.From, from); err != nil {
				return err
			}
			return read(&l.To, to)
		})
	case *[]sim.Line:
		return readList(v, text, ":", func(l *sim.Line, text string) error {
			return fill([]slot{{"u", &l.Up}, {"d", &l.Down}, {"q", &l.Queue}}, strings.Split(text, ","))
		})
	case *[]sim.Switch:
		return readList(v, text, ":", func(s *sim.Switch, text string) error { return read(s, text) })
	case *[]string:
		return readList(v, text, ":", func(s *string, text string) error { return read(s, text) })
	case *seed:
		return v.read(text)
	case *process.ID:
		text = strings.TrimPrefix(text, "p")
	}
	if expected := readScalar(reflect.ValueOf(value).Elem(), text); expected != "" {
		return fmt.Errorf("%.30q: expected %s", text, expected)
	}
	return nil
}

func readList[T any](list *[]T, text, separator string, one func(*T, string) error) error {
	// One byte of a link can ask for an element of some hundred bytes. No session uses more of them.
	n := strings.Count(text, separator) + 1
	if len(*list)+n > sim.MostEvents {
		return fmt.Errorf("a list of %d entries: expected at most %d", len(*list)+n, sim.MostEvents)
	}
	*list = slices.Grow(*list, n)
	for part := range strings.SplitSeq(text, separator) {
		*list = append(*list, *new(T))
		if err := one(&(*list)[len(*list)-1], part); err != nil {
			return err
		}
	}
	return nil
}

// readScalar sets a time, a text or a number. If the text is none, it says what it expected.
func readScalar(v reflect.Value, text string) (expected string) {
	switch n, err := strconv.ParseUint(text, 10, 31); {
	case v.Type() == reflect.TypeFor[time.Duration]():
		d, err := time.ParseDuration(text)
		if err != nil {
			return "a time such as 1.5ms"
		}
		v.SetInt(int64(d))
	case v.Kind() == reflect.String:
		plain, err := strconv.Unquote(`"` + strings.ReplaceAll(text, "%", `\x`) + `"`)
		if err != nil {
			return "two hexadecimal digits after each %"
		}
		v.SetString(plain)
	case err != nil:
		return "a number"
	case v.CanInt():
		v.SetInt(int64(n))
	default:
		v.SetUint(n)
	}
	return ""
}
