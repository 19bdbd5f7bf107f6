package catalog_test

import (
	"errors"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

// votes is a season with quorums of its own, and parameters.
func votes() seasons.Season {
	return seasons.Season{
		Name: "weighted", Parameters: "2.1.1", Assumes: "more than half of the votes", Registers: true,
		Apply: func(v seasons.Variant) seasons.Variant { return v },
	}
}

func near() seasons.Season {
	return seasons.Season{
		Name: "near", Assumes: "a map", Excludes: []string{"spring"},
		Apply: func(v seasons.Variant) seasons.Variant { return v },
	}
}

func TestSeasonsOfOnesOwn(t *testing.T) {
	c, err := catalog.New(votes(), near())
	require.NoError(t, err)
	names := c.Names()
	require.Equal(t, []string{
		"crash-stop", "paxos", "winter", "spring", "summer", "fall", "weighted=2.1.1", "near",
	}, names[:8])
	require.Contains(t, names, "fall+near+weighted=2.1.1")
	require.NotContains(t, names, "weighted=2.1.1+winter")
	require.NotContains(t, names, "near+spring")
	for _, name := range []string{"weighted+fall", "fall+weighted=2.1.1"} {
		v, err := c.ByName(name)
		require.NoError(t, err)
		require.Equal(t, "fall+weighted=2.1.1", v.Name)
	}
	for _, e := range c.Variants() {
		if e.Name == "fall+weighted=2.1.1" {
			require.Equal(t, []string{
				"more than half of the votes", "that stable periods are common, for speed alone",
			}, e.Assumes)
		}
	}
	_, err = c.ByName("weighted=1.1.1")
	require.ErrorContains(t, err, `unknown variant "weighted=1.1.1": expected one of crash-stop, `)
	require.ErrorContains(t, err, "weighted=2.1.1")
	_, err = catalog.ByName("weighted")
	require.NotContains(t, err.Error(), "2.1.1")
}

func TestSeasonsThatCannotBeInACatalog(t *testing.T) {
	with := func(change func(s *seasons.Season)) []seasons.Season {
		s := near()
		change(&s)
		return []seasons.Season{s}
	}
	for _, c := range []struct {
		want string
		own  []seasons.Season
	}{
		{
			`season "near": the name is there twice: expected each season once, and names of their own`,
			[]seasons.Season{near(), near()},
		},
		{`season "fall": the name is there twice`, with(func(s *seasons.Season) { s.Name = "fall" })},
		{`season "paxos": the name is there twice`, with(func(s *seasons.Season) { s.Name = "paxos" })},
		{`season "": the name: expected small`, with(func(s *seasons.Season) { s.Name = "" })},
		{`season "a+b": the name: expected small`, with(func(s *seasons.Season) { s.Name = "a+b" })},
		{`season "near": Assumes is empty`, with(func(s *seasons.Season) { s.Assumes = "" })},
		{`season "near": Apply is nil`, with(func(s *seasons.Season) { s.Apply = nil })},
		{`near has the parameters "a b"`, with(func(s *seasons.Season) { s.Parameters = "a b" })},
	} {
		_, err := catalog.New(c.own...)
		require.ErrorContains(t, err, c.want)
	}
}

func TestManySeasonsOfOnesOwn(t *testing.T) {
	var many []seasons.Season
	for i := range 100 {
		s := near()
		s.Name += strconv.Itoa(i)
		many = append(many, s)
	}
	const all, withoutSpring = 12, 6 // The combinations of the paper's seasons.
	for own, want := range map[int]int{6: 1<<6 - 1, 7: 7, 100: 100} {
		c, err := catalog.New(many[:own]...)
		require.NoError(t, err)
		require.Len(t, c.Names(), 1+all+withoutSpring*want)
		v, err := c.ByName("near5+fall+near0")
		require.NoError(t, err)
		require.Equal(t, "fall+near0+near5", v.Name)
	}
}

// coded is a season that takes a number of shares. That number is the least of its processes.
func coded(shares int) seasons.Season {
	s := near()
	s.Name = "coded"
	s.Check = func(processes int) error {
		if processes < shares {
			return errors.New("too few")
		}
		return nil
	}
	s.With = func(parameters string) (seasons.Season, error) {
		n, err := strconv.Atoi(parameters)
		switch n {
		case 6:
			return seasons.Season{}, errors.New("coded=6: too many")
		case 7:
			return near(), nil
		case 8:
			return seasons.Season{Name: "coded", Assumes: "nothing"}, nil
		case 9:
			spelled := coded(n)
			spelled.Parameters = "9"
			return spelled, nil
		}
		return coded(n), err
	}
	return s
}

func TestParametersOfASeasonOfOnesOwn(t *testing.T) {
	c, err := catalog.New(coded(2))
	require.NoError(t, err)
	require.Contains(t, c.Offered(), "fall, coded, coded=…, or several")
	for name, want := range map[string]struct {
		name  string
		least int
	}{"coded": {"coded", 2}, "fall+coded=3": {"coded=3+fall", 3}, "coded=09": {"coded=9", 9}} {
		v, err := c.ByName(name)
		require.NoError(t, err)
		require.Equal(t, want.name, v.Name)
		require.NoError(t, v.Check(want.least))
		require.Error(t, v.Check(want.least-1))
	}
	for name, want := range map[string]string{
		"coded=":          "unknown variant",
		"coded=x":         "coded=x: strconv.Atoi",
		"coded=7":         `season "coded": With returns a season "near": expected the same name`,
		"coded=8":         `season "coded": Apply is nil`,
		"coded=3+coded=4": "coded is there twice",
		"coded=3+spring":  "cannot be combined",
	} {
		_, err := c.ByName(name)
		require.ErrorContains(t, err, want, name)
	}
	_, err = c.ByName("coded=6")
	require.EqualError(t, err, "coded=6: too many", "an error that names its season needs no prefix")
}
