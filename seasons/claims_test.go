package seasons_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

type claims = []seasons.Claim

func TestComposeNamesTheDisputedClaim(t *testing.T) {
	const roof seasons.Claim = "the roof"
	east, west := roof.Part("east"), roof.Part("west")
	for _, c := range []struct {
		a, b seasons.Season
		want string // Empty if they agree.
	}{
		{seasons.Season{Needs: claims{roof}}, seasons.Season{Needs: claims{roof}}, ""},
		{seasons.Season{Takes: claims{roof}}, seasons.Season{Takes: claims{"the roofs"}}, ""},
		{seasons.Season{Takes: claims{east}}, seasons.Season{Takes: claims{west}}, ""},
		{seasons.Season{Takes: claims{east}}, seasons.Season{Needs: claims{west}}, ""},
		{seasons.Season{Registers: true}, seasons.Season{Needs: claims{seasons.MajorityQuorums}}, ""},
		{seasons.Season{Takes: claims{roof}}, seasons.Season{Takes: claims{roof}}, "both take the roof"},
		{
			seasons.Season{Takes: claims{roof}, Departs: "a paints it"},
			seasons.Season{Takes: claims{"the door", east}, Departs: "b opens it"},
			"both take the roof (east); a paints it; b opens it",
		},
		{
			seasons.Season{Takes: claims{east}, Departs: "a paints it"},
			seasons.Season{Needs: claims{roof}, Departs: "b takes something else"},
			"a takes the roof (east), which b needs as in plain Paxos; a paints it",
		},
		{
			seasons.Season{Needs: claims{west}},
			seasons.Season{Takes: claims{roof}},
			"b takes the roof (west), which a needs as in plain Paxos",
		},
		{
			seasons.Season{Registers: true, Assumes: "votes"},
			seasons.Season{Takes: claims{seasons.MajorityQuorums}, Assumes: "shares"},
			"a assumes votes; b assumes shares",
		},
	} {
		c.a.Name, c.a.Apply, c.b.Name, c.b.Apply = "a", unchanged, "b", unchanged
		_, err := seasons.Compose(c.b, c.a)
		if c.want == "" {
			require.NoError(t, err)
			continue
		}
		require.ErrorAs(t, err, new(*seasons.ContradictionError))
		require.EqualError(t, err, "a and b cannot be combined: "+c.want)
	}
}

// storing is a season with a part whose message and record are an M. It notes its Apply in Properties.
func storing[M any](name string, layer int) seasons.Season {
	return seasons.Season{Name: name, Layer: layer, Apply: func(v seasons.Variant) seasons.Variant {
		var m M
		v.Properties = append(slices.Clip(v.Properties), name)
		v.Own = append(slices.Clip(v.Own), seasons.OwnPart[M]{
			Name: name, Messages: []M{m}, Records: []process.Record{m},
			New: func(seasons.Host, retransmit.Net[M]) seasons.Receiver[M] { return nil },
		})
		return v
	}}
}

func TestLayersOrderTheWrappersAndMoveNoRecord(t *testing.T) {
	v, err := seasons.Compose(
		storing[told]("d", -1), storing[count]("c", 0), storing[answer]("b", 0), storing[ask]("a", 1))
	require.NoError(t, err)
	require.Equal(t, []string{"d", "b", "c", "a"}, v.Properties)
	require.Equal(t, "a+b+c+d", v.Name)
	require.Equal(t, append(seasons.Records(), ask{}, answer{}, count{}, told{}), v.Records())
}
