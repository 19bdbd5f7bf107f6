package coded

import (
	"fmt"
	"strconv"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// mostProcesses is the number of shares that a value has: one for each byte but 0.
const mostProcesses = 255

// spare is how many acceptors there must be beyond the needed shares, so that one may fail.
const spare = 2

// Season codes the values in the registers, so that any needed shares give a value back.
func Season(needed int) (seasons.Season, error) {
	if needed < 2 || needed > mostProcesses-spare {
		return seasons.Season{}, refusal(strconv.Itoa(needed))
	}
	return seasons.Season{
		Name: "coded", Parameters: strconv.Itoa(needed), With: parse,
		Assumes:   fmt.Sprintf("stable storage, and (n + %d) / 2 correct acceptors of n, rounded up", needed),
		Registers: true,
		Takes:     []seasons.Claim{seasons.WholeValues, seasons.MajorityQuorums},
		Needs:     []seasons.Claim{seasons.Acceptors},
		Departs:   "coded sends each acceptor only a share of a value, and has larger quorums",
		Layer:     1, // The wrappers of the built-in seasons then lie inside, and see whole values.
		Fits:      func(v seasons.Variant, processes int) error { return fits(v, processes, needed) },
		Apply:     seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant { return apply(v, needed) }),
	}, nil
}

// parse makes the season for the text behind "coded=".
func parse(parameters string) (seasons.Season, error) {
	needed, err := strconv.Atoi(parameters)
	if err != nil {
		return seasons.Season{}, refusal(parameters)
	}
	return Season(needed)
}

func refusal(parameters string) error {
	return fmt.Errorf("coded=%s: expected the number of shares that give a value, from 2 to %d",
		parameters, mostProcesses-spare)
}

func fits(v seasons.Variant, processes, needed int) error {
	if processes > mostProcesses {
		return fmt.Errorf("coded with %d processes: expected at most %d", processes, mostProcesses)
	}
	if n := len(v.Roles.AcceptorsOf(quorum.Processes(processes))); n < needed+spare {
		return fmt.Errorf("coded=%d with %d acceptors: expected at least %d, so that one may fail",
			needed, n, needed+spare)
	}
	return nil
}

func apply(regular seasons.Variant, needed int) seasons.Variant {
	v := regular
	v.Asymmetric = true // A share depends on the position of its copy.
	v.Enough = func(_ bool, members, acked []process.ID) bool {
		return 2*len(acked) >= len(members)+needed // RS1.
	}
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		shared := coding{needed, c.Members, map[register.Instance]*read{}}
		return registers{regular.Registers(h, links{net, shared}, c), shared}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.SendValues = true
		return regular.Broadcast(h, parts)
	}
	return v
}
