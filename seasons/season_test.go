package seasons_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/quorum"
	"paxon/seasons"
	"paxon/tob"
)

// season is a season that adds 1 to the variant's number of crashes, to show that it was applied.
func season(name string, excludes ...string) seasons.Season {
	return seasons.Season{
		Name: name, Assumes: "that it is " + name, Excludes: excludes,
		Apply: func(v seasons.Variant) seasons.Variant {
			before := v.Crashes
			v.Crashes = func(processes int) int {
				if before == nil {
					return 1
				}
				return before(processes) + 1
			}
			return v
		},
	}
}

func TestComposeAppliesEachSeason(t *testing.T) {
	plain, err := seasons.Compose()
	require.NoError(t, err)
	require.Equal(t, "paxos", plain.Name)
	require.Nil(t, plain.Crashes)
	v, err := seasons.Compose(season("moist"), season("hot"), season("long"))
	require.NoError(t, err)
	require.Equal(t, "hot+long+moist", v.Name)
	require.Equal(t, 3, v.Crashes(5))
}

func TestComposeOfASeasonTwice(t *testing.T) {
	_, err := seasons.Compose(season("hot"), season("cold"), season("hot"))
	require.EqualError(t, err, "hot is there twice: expected each season once")
}

// It is enough if one of two contradictory seasons excludes the other.
func TestComposeOfAContradiction(t *testing.T) {
	for name, pair := range map[string][]seasons.Season{
		"the first says so":  {season("cold", "hot"), season("hot")},
		"the second says so": {season("cold"), season("hot", "cold")},
		"both say so":        {season("cold", "hot"), season("hot", "cold")},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := seasons.Compose(season("long"), pair[1], season("moist", "dry"), pair[0])
			var contradiction *seasons.ContradictionError
			require.ErrorAs(t, err, &contradiction)
			require.EqualError(t, err, "cold and hot cannot be combined: cold assumes that it is cold; "+
				"hot assumes that it is hot")
		})
	}
}

func TestComposeKeepsEveryCheck(t *testing.T) {
	errOdd, errMany := errors.New("odd"), errors.New("many")
	odd, many := season("a"), season("b")
	odd.Check = func(processes int) error {
		if processes%2 == 1 {
			return errOdd
		}
		return nil
	}
	many.Check = func(processes int) error {
		if processes > 4 {
			return errMany
		}
		return nil
	}
	v, err := seasons.Compose(odd, season("c"), many)
	require.NoError(t, err)
	require.NoError(t, v.Check(4))
	require.Equal(t, errOdd, v.Check(3))
	require.Equal(t, errMany, v.Check(6))
}

// Two seasons with Registers contradict each other, although neither excludes the other by name.
func TestComposeOfTwoKindsOfRegisters(t *testing.T) {
	dry, wet := season("dry"), season("wet")
	dry.Registers, wet.Registers = true, true
	_, err := seasons.Compose(wet, dry)
	var contradiction *seasons.ContradictionError
	require.ErrorAs(t, err, &contradiction)
	_, err = seasons.Compose(wet, season("dry"))
	require.NoError(t, err)
}

func TestParametersAreInTheName(t *testing.T) {
	hot := season("hot")
	hot.Parameters = "30.C"
	v, err := seasons.Compose(season("moist"), hot)
	require.NoError(t, err)
	require.Equal(t, "hot=30.C+moist", v.Name)
	_, err = seasons.Compose(hot, season("hot"))
	require.EqualError(t, err, "hot is there twice: expected each season once")
	for _, odd := range []string{"30 C", "a+b", "a,b", "ö", strings.Repeat("x", 101)} {
		hot.Parameters = odd
		_, err := seasons.Compose(hot)
		var parameters *seasons.ParametersError
		require.ErrorAs(t, err, &parameters, odd)
		require.ErrorContains(t, err, "expected at most 100 letters, digits and any of")
	}
}

func unchanged(v seasons.Variant) seasons.Variant { return v }

func TestParametersMayHaveAHundredLettersAndDigits(t *testing.T) {
	longest := strings.Repeat("azAZ09.:_-", 10)
	_, err := seasons.Compose(seasons.Season{Name: "a", Parameters: longest, Apply: unchanged})
	require.NoError(t, err)
}

func TestAnEditFitsOnlyEditableSeasonsAndTheirChecks(t *testing.T) {
	odd := seasons.Season{Name: "odd", Editable: true, Apply: unchanged, Check: func(n int) error {
		if n%2 == 0 {
			return errors.New("an even number")
		}
		return nil
	}}
	three, two := tob.Configuration{Members: processes{1, 2, 3}}, tob.Configuration{Members: processes{1, 2}}
	v, err := seasons.Compose(odd)
	require.NoError(t, err)
	require.NoError(t, v.Fits(three))
	require.ErrorContains(t, v.Fits(two), "an even number")
	v.Quorums = &quorum.System{}
	require.NoError(t, v.Fits(three))
	require.ErrorContains(t, v.Fits(two), "an even number")
	v.Quorums = new(quorum.Sizes(3, 1, 3))
	require.NoError(t, v.Fits(three))
	v.Permission = true
	require.Error(t, v.Fits(three), "two writes may not meet")

	v, err = seasons.Compose(odd, seasons.Season{Name: "fixed", Apply: unchanged})
	require.NoError(t, err)
	require.ErrorContains(t, v.Fits(three), "the season fixed keeps the processes")
}
