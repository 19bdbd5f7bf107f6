package teach

import (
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
//	run=paxos&level=consensus&events=9&do=call,r1,p1,mpropose,k1,vX;crash,t500us,r2,p1&at=9&seen=5c1f09aa
type Link struct {
	Schedule sim.Schedule
	At       int
	// Hash is Run.Hash at that event. Another version of the code may run differently. It may be empty.
	Hash string
}

// mostLinkBytes is how long a link may be. Browsers take no longer ones.
const mostLinkBytes = 2 << 20

// slot is a value in a link, with its key.
type slot struct {
	key   string
	value any // A pointer.
}

func (l *Link) slots() []slot {
	s, m := &l.Schedule, &l.Schedule.Limits
	return []slot{
		{"run=", &s.Variant},
		{"level=", &s.Level},
		{"n=", &s.Processes},
		{"disks=", &s.Disks},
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
		{"do=", &s.Interventions},
		{"at=", &l.At},
		{"seen=", &l.Hash},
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
func Fragment(l Link) string { return strings.Join(differing(l.slots(), usualLink().slots()), "&") }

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

// ParseLink reads a fragment, or a whole URL. Library.Follow checks the schedule.
func ParseLink(text string) (Link, error) {
	if len(text) > mostLinkBytes {
		return Link{}, fmt.Errorf("a link of %d bytes: expected at most %d; shorten the run", len(text),
			mostLinkBytes)
	}
	l := usualLink()
	text = strings.TrimSpace(text[strings.IndexByte(text, '#')+1:])
	if err := fill(l.slots(), strings.Split(text, "&")); err != nil {
		return Link{}, fmt.Errorf("the link has %w; copy the whole link again", err)
	}
	return *l, nil
}

func fill(slots []slot, texts []string) error {
	for _, text := range texts {
		n := slices.IndexFunc(slots, func(s slot) bool { return strings.HasPrefix(text, s.key) })
		if n < 0 {
			return fmt.Errorf("%.30q: expected a key such as %s", text, slots[0].key)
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
	case *[]string:
		return readList(v, text, ":", func(s *string, text string) error { return read(s, text) })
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
