package seasons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/internal/harness/compositions"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/fall"
	"paxon/seasons/hash"
	"paxon/tob"
)

// An unknown constructor ends surveys, also below the wrappers of seasons that keep them.
func TestSurveyable(t *testing.T) {
	require.False(t, seasons.Variant{}.Surveyable())
	for _, replace := range []func(v *seasons.Variant){
		func(v *seasons.Variant) {
			v.Registers = func(
				seasons.Host, retransmit.Net[register.Message], register.Config,
			) register.Array {
				return nil
			}
		},
		func(v *seasons.Variant) {
			v.Consensus = func(seasons.Host, register.Array, register.Config) consensus.Array { return nil }
		},
		func(v *seasons.Variant) { v.Broadcast = func(seasons.Host, tob.Parts) *tob.TOB { return nil } },
	} {
		apply := func(v seasons.Variant) seasons.Variant {
			replace(&v)
			return v
		}
		for _, name := range []string{"a", "g", "z"} {
			for keeps, s := range map[bool]seasons.Season{
				false: {Name: name, Apply: apply}, true: {Name: name, Apply: seasons.KeepSurveys(apply)},
			} {
				v, err := seasons.Compose(s, fall.Season(), hash.Season())
				require.NoError(t, err)
				require.Equal(t, keeps, v.Surveyable(), v.Name)
			}
		}
	}
}

func TestOnlyKnownSeasonsKeepProposerFirst(t *testing.T) {
	for _, form := range compositions.Forms() {
		v, err := catalog.ByName(form)
		require.NoError(t, err)
		require.Equal(t, form == "fall" || form == "spring" || form == "lease=20ms", v.ProposerFirst(),
			"%s: if that is meant, edit the list in this test", form)
		inner := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB { return inner(h, parts) }
		require.False(t, v.ProposerFirst(), "%s with a later wrapper", form)
	}
}
