package catalog

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/seasons/summer"
	"paxon/seasons/winter"
)

// Default is the name of the composition that hosts run if their configuration has none.
const Default = "fall+spring"

// Catalog has the seasons of the paper, those of the Paxos family and any of your own, in every combination
// that their claims allow. Nil is the catalog without any of your own.
type Catalog struct{ own []seasons.Season }

// SeasonError reports why a season cannot be in a catalog.
type SeasonError struct {
	Name           string
	Came, Expected string
}

func (e *SeasonError) Error() string {
	return fmt.Sprintf("season %q: %s: expected %s", e.Name, e.Came, e.Expected)
}

// New makes a catalog of the built-in seasons and others. The error is a *SeasonError, or one of
// seasons.Compose.
func New(own ...seasons.Season) (*Catalog, error) {
	c := &Catalog{own: slices.Clone(own)}
	taken := []string{seasons.CrashStop().Name, seasons.Paxos().Name}
	for _, s := range c.seasons() {
		if slices.Contains(taken, s.Name) {
			return nil, &SeasonError{
				s.Name, "the name is there twice", "each season once, and names of their own",
			}
		}
		if err := check(s); err != nil {
			return nil, err
		}
		if _, err := seasons.Compose(s); err != nil {
			return nil, err
		}
		taken = append(taken, s.Name)
	}
	return c, nil
}

// check returns a *SeasonError if a season lacks something.
func check(s seasons.Season) error {
	switch {
	case !named(s.Name):
		return &SeasonError{s.Name, "the name", `small letters, digits and "-", beginning with a letter`}
	case s.Assumes == "":
		return &SeasonError{s.Name, "Assumes is empty", "what must hold for its parts to work"}
	case s.Apply == nil:
		return &SeasonError{s.Name, "Apply is nil", "the function that changes a variant"}
	}
	return nil
}

// named reports whether a text can be the name of a season.
func named(name string) bool {
	odd := func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') && r != '-' }
	return name != "" && name[0] >= 'a' && !strings.ContainsFunc(name, odd)
}

// paper is the seasons of the paper, in its order.
func paper() []seasons.Season {
	return []seasons.Season{winter.Season(winter.Most), spring.Season(), summer.Season(), fall.Season()}
}

// seasons is every season: those of the paper come first.
func (c *Catalog) seasons() []seasons.Season {
	if c == nil {
		return paper()
	}
	return append(paper(), c.own...)
}

// UnknownError reports a name that no composition has.
type UnknownError struct {
	// Name is the whole name, Part the part of it that is no season.
	Name, Part string

	catalog *Catalog // Nil if it has only the seasons of the paper.
}

func (e *UnknownError) Error() string {
	part := ""
	if e.Part != e.Name {
		part = fmt.Sprintf(": there is no season %q", e.Part)
	}
	return fmt.Sprintf("unknown variant %q%s: expected %s", e.Name, part, e.Expected())
}

// ByName finds a composition of the paper's seasons: see Catalog.ByName.
func ByName(name string) (seasons.Variant, error) { return (*Catalog)(nil).ByName(name) }

// ByName finds a composition: "crash-stop", "paxos", or names of seasons joined by "+" in any order.
// "winter=2" is Winter with at most 2 faulty processes; "winter" allows as many as possible. A season of
// your own may be named with or without its parameters, and with others if it has Season.With. It hides a
// season of the family with the same name.
//
// The error is an *UnknownError, which lists the names that exist, or that of seasons.Compose. This is a
// *seasons.ContradictionError if the assumptions of two seasons contradict each other.
func (c *Catalog) ByName(name string) (seasons.Variant, error) {
	switch name {
	case seasons.CrashStop().Name:
		return seasons.CrashStop(), nil
	case seasons.Paxos().Name:
		return seasons.Paxos(), nil
	}
	chosen, err := c.chosen(name)
	if err != nil {
		return seasons.Variant{}, err
	}
	return c.combine(chosen)
}

// combine is seasons.Compose. A composition of built-in seasons gets the strict checks.
func (c *Catalog) combine(chosen []seasons.Season) (seasons.Variant, error) {
	v, err := seasons.Compose(chosen...)
	if err != nil || slices.ContainsFunc(chosen, func(s seasons.Season) bool { return c.owns(s.Name) }) {
		return v, err
	}
	return v.WithStrictChecks(), nil
}

// chosen finds the seasons in the name of a composition.
func (c *Catalog) chosen(name string) ([]seasons.Season, error) {
	var chosen []seasons.Season
	for part := range strings.SplitSeq(name, "+") {
		s, err := c.season(name, part)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, s)
	}
	return chosen, nil
}

// season finds the season for one part of a name.
func (c *Catalog) season(name, part string) (seasons.Season, error) {
	if s, ok := numbered(part); ok {
		return s, nil
	}
	before, parameters, _ := strings.Cut(part, "=")
	for _, s := range c.seasons() {
		switch {
		case s.Name == part || s.String() == part:
			return s, nil
		case s.Name == before && s.With != nil && parameters != "":
			return with(s, parameters)
		}
	}
	for _, r := range c.relatives() {
		if before == r.name {
			if s, err := r.season(parameters); !errors.Is(err, errors.ErrUnsupported) {
				return s, err
			}
		}
	}
	return seasons.Season{}, &UnknownError{name, part, c}
}

// with makes a season for other parameters. They always get into the variant's name. Otherwise processes with
// different ones would accept each other.
func with(s seasons.Season, parameters string) (seasons.Season, error) {
	made, err := s.With(parameters)
	switch {
	case err != nil && strings.HasPrefix(err.Error(), s.Name):
		return made, err
	case err != nil:
		return made, fmt.Errorf("%s=%s: %w", s.Name, parameters, err)
	case made.Name != s.Name:
		return made, &SeasonError{s.Name, fmt.Sprintf("With returns a season %q", made.Name), "the same name"}
	}
	made.Parameters = cmp.Or(made.Parameters, parameters)
	return made, check(made)
}

// numbered returns the season for a name such as "winter=2".
func numbered(name string) (seasons.Season, bool) {
	number, found := strings.CutPrefix(name, "winter=")
	faulty, err := strconv.Atoi(number)
	if !found || err != nil || faulty < 0 || number != strconv.Itoa(faulty) {
		return seasons.Season{}, false
	}
	s := winter.Season(faulty)
	s.Parameters = number
	return s, true
}
