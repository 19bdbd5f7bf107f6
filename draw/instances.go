package draw

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/traced"
	"paxon/register"
)

// instanceNumbers lists the instances that the trace has, in ascending order.
func (s *story) instanceNumbers() []register.Instance {
	var all []register.Instance
	for _, e := range s.events {
		all = append(all, e.Instance)
	}
	for _, m := range s.messages {
		all = append(all, traced.Parse(m.text).Instances()...)
	}
	for _, u := range s.puts {
		all = append(all, u.instance)
	}
	for _, m := range s.marks {
		all = append(all, m.instance)
	}
	all = slices.DeleteFunc(all, func(l register.Instance) bool { return l == 0 })
	slices.Sort(all)
	return slices.Compact(all)
}

// chooseInstances refuses an instance that the trace lacks, and finds the payloads that the others deliver.
func (c *scene) chooseInstances() error {
	if len(c.options.Instances) == 0 {
		return nil
	}
	known := c.instanceNumbers()
	for _, l := range c.options.Instances {
		switch {
		case len(known) == 0:
			return fmt.Errorf("instance %d: the trace has no instances: expected a selection by time", l)
		case !slices.Contains(known, l):
			return fmt.Errorf("instance %d: expected one of the trace's, which lie between %d and %d",
				l, known[0], known[len(known)-1])
		}
	}
	c.payloads = map[string]bool{}
	for _, e := range c.events {
		if e.Event == "deliver" && c.selected(e.Instance) {
			for _, payload := range payloadsIn(e.Text) {
				c.payloads[payload] = true
			}
		}
	}
	return nil
}

// selected says whether an instance is drawn. Without a selection, that also holds for 0.
func (c *scene) selected(l register.Instance) bool {
	return len(c.options.Instances) == 0 || slices.Contains(c.options.Instances, l)
}

// concerns says whether a message or a mark is about an instance that is drawn. If neither its event nor its
// text names an instance, as that of a broadcast does not, its payloads decide.
func (c *scene) concerns(l register.Instance, text string) bool {
	if l != 0 || len(c.options.Instances) == 0 {
		return c.selected(l)
	}
	if named := traced.Parse(text).Instances(); len(named) > 0 {
		return slices.ContainsFunc(named, c.selected)
	}
	return slices.ContainsFunc(payloadsIn(text), func(payload string) bool { return c.payloads[payload] })
}

// payloadsIn lists the quoted values of a text. Each is cut as the text of a batch cuts it.
func payloadsIn(text string) (all []string) {
	for {
		begin := strings.IndexByte(text, '"')
		if begin < 0 {
			return all
		}
		quoted, err := strconv.QuotedPrefix(text[begin:])
		if err != nil { // The text ends within a value.
			return all
		}
		text = text[begin+len(quoted):]
		value, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it.
		shown, _, _ := strings.Cut(register.Value(value).String(), `"…(`)
		all = append(all, strings.TrimSuffix(shown, `"`))
	}
}
