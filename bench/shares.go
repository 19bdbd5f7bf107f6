package bench

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/process"
)

// The separators in an At.
const (
	thenAt   = "/"
	andAt    = "+"
	weightAt = "="
)

// isWord reports whether a is one of the four words, or stands for one.
func (a At) isWord() bool { return slices.Contains([]At{"", AtLeader, AtOther, AtOthers, AtAll}, a) }

// moves reports whether the load changes its places during a run.
func (a At) moves() bool { return strings.Contains(string(a), thenAt) }

// followsLeader reports whether the places of the load depend on who leads when it begins.
func (a At) followsLeader() bool {
	return strings.Contains(string(a), string(AtLeader)) || strings.Contains(string(a), string(AtOther))
}

// shares say how a load is divided among the processes over time.
type shares struct {
	// Stages divide Duration equally. The first one also has the warm-up, and the last one never ends.
	Stages   []stage       `json:"stages"`
	WarmUp   time.Duration `json:"warmUp"`
	Duration time.Duration `json:"duration"`
	Places   int           `json:"places"` // The processes go round them.
}

// stage has the shares at one time. A process may have several.
type stage []share

type share struct {
	Process process.ID `json:"process"`
	Weight  float64    `json:"weight"`
}

// stageAt is the stage at a time since the beginning of the load.
func (s *shares) stageAt(t time.Duration) stage {
	passed := float64(t-s.WarmUp) / float64(s.Duration)
	reached := max(0, int(passed*float64(len(s.Stages))))
	last := len(s.Stages) - 1
	return s.Stages[min(reached, last)]
}

// pick divides the numbers from 0 to 1 among the shares, and returns the process that has u.
func (s stage) pick(u float64) process.ID {
	total := 0.
	for _, one := range s {
		total += one.Weight
	}
	left := float64(u * total) // As in pace.advance.
	for _, one := range s {
		left -= one.Weight
		if left < 0 {
			return one.Process
		}
	}
	return s[len(s)-1].Process
}

// broadcasters returns the processes that have a load, in ascending order. The shares are nil if these
// processes have equal ones all the time. The error is a *ConfigError.
func (c Config) broadcasters(s Setting, leader process.ID) ([]process.ID, *shares, error) {
	found := &shares{WarmUp: c.WarmUp, Duration: c.Duration, Places: len(c.Places)}
	if found.Places == 0 {
		found.Places = s.Processes
	}
	var at []process.ID
	for text := range strings.SplitSeq(string(s.withDefaults(c.Catalog).At), thenAt) {
		next, err := c.stageOf(text, s.Processes, leader)
		if err != nil {
			return nil, nil, err
		}
		for _, one := range next {
			at = append(at, one.Process)
		}
		found.Stages = append(found.Stages, next)
	}
	if s.Mix.Homed {
		at = AtAll.Of(s.Processes, leader)
	}
	if s.Rate == 0 && strings.ContainsAny(string(s.At), thenAt+weightAt) {
		return nil, nil, wrong("at", strconv.Quote(string(s.At)),
			"--rate with shares, and with a load that moves")
	}
	if !s.uneven() {
		found = nil
	}
	return slices.Compact(slices.Sorted(slices.Values(at))), found, nil
}

// stageOf reads shares such as "Paris=3+Tokyo". The processes of one name divide its share equally.
func (c Config) stageOf(text string, processes int, leader process.ID) (found stage, err error) {
	for term := range strings.SplitSeq(text, andAt) {
		name, number, weighted := strings.Cut(term, weightAt)
		weight := 1.
		if weighted {
			weight, err = strconv.ParseFloat(strings.TrimSuffix(strings.TrimSpace(number), "%"), 64)
		}
		if err != nil || !(weight > 0 && weight <= math.MaxInt32) {
			return nil, wrong("at", strconv.Quote(term), "a share above 0 after the =, as in p1=80+p2=20")
		}
		named := c.named(strings.TrimSpace(name), processes, leader)
		if len(named) == 0 {
			return nil, wrong("at", strconv.Quote(name),
				"leader, other, others or all; or "+c.names(processes))
		}
		for _, p := range named {
			found = append(found, share{p, weight / float64(len(named))})
		}
	}
	return found, nil
}

// named returns the processes that a word, a place or the name of a process stands for.
func (c Config) named(name string, processes int, leader process.ID) []process.ID {
	if At(name).isWord() {
		return At(name).Of(processes, leader)
	}
	isPlace := slices.Contains(c.Places, name)
	return slices.DeleteFunc(AtAll.Of(processes, leader), func(p process.ID) bool {
		if isPlace {
			return c.placeOf(p) != name
		}
		return p.String() != name
	})
}

// names lists the processes, and the places that have one, for an error.
func (c Config) names(processes int) string {
	text := "a process from p1 to " + idOf(processes-1).String()
	if len(c.Places) > 0 {
		text += ", or one of " + strings.Join(c.Places[:min(processes, len(c.Places))], ", ")
	}
	return text
}

// placeOf is the name of the place of a process.
func (c Config) placeOf(p process.ID) string {
	if len(c.Places) == 0 {
		return p.String()
	}
	return c.Places[memberOf(p)%len(c.Places)]
}

// placeOfLoad is the name of the place from which the load of a process comes.
func (c Config) placeOfLoad(p process.ID) string {
	if c.Client && c.LoadPlace < len(c.Places) {
		return c.Places[c.LoadPlace]
	}
	return c.placeOf(p)
}
