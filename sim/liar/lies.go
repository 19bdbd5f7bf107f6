package liar

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// Lie is a kind of misbehaviour.
type Lie string

// The lies that last for a time.
const (
	// Equivocate shows some processes another value in each ACCEPT!, VERIFY and ACCEPTED. As the leader the
	// liar signs both, so Evidence arises.
	Equivocate Lie = "equivocate"
	// Flatter answers each proposal and vote with votes for the same value, and countersigns each NEWVIEW.
	Flatter Lie = "flatter"
	// Perjure hides and invents votes and checkpoints in VIEWCHANGEs, with stale, mixed or borrowed proofs.
	Perjure Lie = "perjure"
	// Overrule ignores the forced values of the liar's own views, and falsifies NEWVIEW and OPEN to match.
	Overrule Lie = "overrule"
	// Impersonate proposes and forwards messages that their clients have not signed.
	Impersonate Lie = "impersonate"
	// Usurp wishes for later views.
	Usurp Lie = "usurp"
	// Boast claims to be far ahead, and answers each PULL with false batches.
	Boast Lie = "boast"
	// Censor drops the messages of one key from all FORWARDs.
	Censor Lie = "censor"
	// Mute sends some processes nothing, or none of some types of message.
	Mute Lie = "mute"
	// Dawdle holds messages back, for up to a time-out.
	Dawdle Lie = "dawdle"
	// Garble replaces some messages by forged ones of the same type, and falsifies packet headers.
	Garble Lie = "garble"
)

// The lies that are over at once.
const (
	// Forge sends messages of any type, with near or extreme numbers, signed wherever the key allows.
	Forge Lie = "forge"
	// Replay sends messages that the liar has seen.
	Replay Lie = "replay"
	// Flood forwards messages of many own clients, with gaps and overlaps, to some processes.
	Flood Lie = "flood"
)

// kind is how a lie is told. Exactly one of its functions is set.
type kind struct {
	lie   Lie
	verb  string
	begin func(f forging) stance
	do    func(f forging)
}

func kinds() []kind {
	return []kind{
		{Equivocate, "equivocates", equivocate, nil},
		{Flatter, "votes for every value", flatter, nil},
		{Perjure, "falsifies its VIEWCHANGEs", perjure, nil},
		{Overrule, "ignores forced values", overrule, nil},
		{Impersonate, "invents messages of other clients", impersonate, nil},
		{Usurp, "wishes for later views", usurp, nil},
		{Boast, "claims to be ahead", boast, nil},
		{Censor, "censors one key", censor, nil},
		{Mute, "withholds messages", mute, nil},
		{Dawdle, "delays messages", dawdle, nil},
		{Garble, "garbles messages", garble, nil},
		{Forge, "forges messages", nil, forge},
		{Replay, "replays messages", nil, replay},
		{Flood, "floods with clients", nil, flood},
	}
}

func (l Lie) kind() (k kind, known bool) {
	for _, k := range kinds() {
		if k.lie == l {
			return k, true
		}
	}
	return kind{verb: string(l)}, false
}

// Lies lists all kinds.
func Lies() (all []Lie) {
	for _, k := range kinds() {
		all = append(all, k.lie)
	}
	return all
}

// Parse reads kinds of lie that are separated by commas. The result is nil for "all", and empty for "none".
func Parse(list string) ([]Lie, error) {
	lies := []Lie{}
	switch list {
	case "all":
		return nil, nil
	case "none":
		return lies, nil
	}
	for name := range strings.SplitSeq(list, ",") {
		if !slices.Contains(Lies(), Lie(name)) {
			return nil, fmt.Errorf("unknown lie %q: expected all, none, or some of %s", name, Format(Lies()))
		}
		lies = append(lies, Lie(name))
	}
	return lies, nil
}

// Format writes what Parse reads.
func Format(lies []Lie) string {
	if lies == nil {
		return "all"
	}
	if len(lies) == 0 {
		return "none"
	}
	var names []string
	for _, l := range lies {
		names = append(names, string(l))
	}
	return strings.Join(names, ",")
}

// Plan is one lie.
type Plan struct {
	Lie Lie
	// Seed decides the details: the victims, the types of message and the numbers in them.
	Seed uint64
	// For is how long the lie lasts, if it is of such a kind. With 0 it lasts until the process crashes.
	For time.Duration
}

// String is the plan as the predicate of a sentence, such as "equivocates for 40ms".
func (p Plan) String() string {
	k, _ := p.Lie.kind()
	if p.For > 0 {
		return fmt.Sprintf("%s for %v", k.verb, p.For)
	}
	return k.verb
}

// Draw draws a plan of one of some kinds. It lasts up to eight time-outs of the election.
func Draw(random *rand.Rand, lies []Lie, timeout time.Duration) Plan {
	return (&dice{random.Uint64()}).plan(lies, timeout)
}

func (d *dice) plan(lies []Lie, timeout time.Duration) Plan {
	const seeds = 1 << 30 // Readers of JSON may take all numbers as floats.
	p := Plan{Lie: pick(d, lies...), Seed: uint64(d.below(seeds))}
	if k, _ := p.Lie.kind(); k.begin != nil {
		p.For = 1 + d.within(timeout<<d.below(4))
	}
	return p
}
