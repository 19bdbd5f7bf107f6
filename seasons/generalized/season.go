package generalized

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/quorum"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Recovery is how a ballot recovers when acceptors have appended conflicting commands in different orders.
type Recovery string

// The recoveries. The last two need every proposer to be an acceptor.
const (
	TwoRoundTrips Recovery = ""         // The leader runs both phases of a new round.
	Centered      Recovery = "centered" // The leader is in every fast quorum, and skips phase 1.
	Unique        Recovery = "unique"   // A ballot has one quorum, whose members recover by themselves.
)

// Config configures the season. All processes need the same one. The zero Config is ready to use.
type Config struct {
	Recovery Recovery
	// Relation is the application's conflict relation, by default Keys.
	Relation Relation
	// Commands is after how many commands the leader seals an epoch. More make seals rarer, and each command
	// costs more processor time. The default is 1,024.
	Commands int
}

const defaultCommands = 1024

// sealAfter begins the parameter for Config.Commands.
const sealAfter = "seal-"

// Parse reads the parameters of the season with the default relation, such as "unique" or "unique:seal-64".
func Parse(parameters string) (Config, error) {
	var c Config
	for word := range strings.SplitSeq(parameters, ":") {
		if number, is := strings.CutPrefix(word, sealAfter); is {
			c.Commands, _ = strconv.Atoi(number) // A wrong number fails the comparison below.
		} else {
			c.Recovery = Recovery(word)
		}
	}
	if c.check() != nil || c.parameters() != parameters {
		return c, fmt.Errorf("generalized=%s: expected centered or unique, seal-N for epochs of N commands, "+
			"or both, as in generalized=unique:seal-64", parameters)
	}
	return c, nil
}

func (c Config) parameters() string {
	var words []string
	if c.Recovery != TwoRoundTrips {
		words = append(words, string(c.Recovery))
	}
	if c.Commands != 0 {
		words = append(words, sealAfter+strconv.Itoa(c.Commands))
	}
	if c.Relation.Name != "" {
		words = append(words, "by-"+c.Relation.Name)
	}
	return strings.Join(words, ":")
}

func (c Config) check() error {
	switch {
	case !slices.Contains([]Recovery{TwoRoundTrips, Centered, Unique}, c.Recovery):
		return fmt.Errorf("generalized has the recovery %q: expected TwoRoundTrips, Centered or Unique",
			c.Recovery)
	case c.Commands < 0:
		return fmt.Errorf("generalized has epochs of %d commands: expected at least 1, or 0", c.Commands)
	case (c.Relation.Name == "") != (c.Relation.Conflict == nil):
		return errors.New("generalized has half a relation: expected both Name and Conflict, or neither")
	}
	return nil
}

// maxUnique is the most acceptors that a Ballot.Quorum can name.
const maxUnique = 64

func (c Config) fits(v seasons.Variant, processes int) error {
	all := quorum.Processes(processes)
	acceptors := v.Roles.AcceptorsOf(all)
	switch {
	case v.Enough != nil && v.Quorums == nil:
		return errors.New("generalized with a quorum rule that is only a function: expected a " +
			"quorum.System, from which fast quorums follow; use the season quorums")
	case c.Recovery == Unique && len(acceptors) > maxUnique:
		return fmt.Errorf("generalized=unique with %d acceptors: expected at most %d",
			len(acceptors), maxUnique)
	}
	for _, p := range v.Roles.ProposersOf(all) {
		if c.Recovery != TwoRoundTrips && !slices.Contains(acceptors, p) {
			return fmt.Errorf("generalized=%s with the proposer %v, which is no acceptor: expected a "+
				"leader that is in every quorum; give it both roles, or use plain generalized", c.Recovery, p)
		}
	}
	return c.check()
}

// Season makes messages stable by Generalized Paxos, ahead of their delivery. Variant.Check reports a
// mistake in the Config.
func Season(c Config) seasons.Season { return SeasonBy(c, c.Rules()) }

// SeasonBy is Season with other rules, for experiments. The properties are judged by the sound relation.
func SeasonBy(c Config, r Rules) seasons.Season {
	return seasons.Season{
		Name: "generalized", Parameters: c.parameters(),
		Assumes: "that messages commute unless they are declared to conflict; a message is stable in " +
			"two message delays while a fast quorum is up and no conflicting message is in flight",
		Takes:   []seasons.Claim{seasons.Sequencing.Part("in which order")},
		Needs:   []seasons.Claim{seasons.Acceptors, seasons.FixedAcceptors, seasons.OneLeader},
		Departs: "the leader of generalized proposes messages in the order in which they are stable",
		Contradicts: map[string]string{
			"fast": "fast lets any process propose any batch, which could reorder stable messages",
		},
		Fits:  c.fits,
		Apply: seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant { return apply(v, c, r) }),
	}
}

func apply(v seasons.Variant, c Config, r Rules) seasons.Variant {
	sound := c.Rules()
	v.Preordered, v.Conflict = true, func(a, b []byte) bool {
		if declared := c.Relation.Conflict; declared != nil {
			return declared(string(a), string(b))
		}
		return Keys(string(a), string(b))
	}
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.AnyCopies) // Each recovery repeats the history.
	v.Asymmetric = v.Asymmetric || c.Recovery == Unique
	v.Properties = append(slices.Clip(v.Properties),
		Nontriviality, Stability, Consistency, Liveness, Delivery)
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
		Name: "generalized", Messages: []Message{Read{}, Promise{}, Nack{}, Write{}, Offer{}, Vote{}},
		Records: []process.Record{record{}},
		Waiting: 2*streamWindow + 2, // Offers, votes, a request and an answer.
		New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
			p := seasons.Meet[part](h)
			p.build(h, newCluster(h, net, c, r, &sound))
			p.leader.suspects = h.Suspects
			return p
		},
	})
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Preorder = seasons.Meet[part](h)
		return broadcast(h, witness{h.Witness, &sound}.watch(parts))
	}
	return v
}
