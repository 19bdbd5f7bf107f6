package tell_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/brokencoded"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/tell"
)

// The copies of these variants are sound, and hold shares. The search ends with a run in which a copy crashes
// between its two answers.
func TestWhyBlamesNoSoundCopy(t *testing.T) {
	says := regexp.MustCompile(`\. (p\d) reported what round (\S+) had written.*, but the read did not`)
	bySize := map[int]seasons.Season{4: brokencoded.ByRound(), 5: brokencoded.Majority()}
	for processes, season := range bySize {
		v, err := seasons.Compose(season)
		require.NoError(t, err)
		run := sim.DefaultConfig(v, processes)
		run.Failover = sim.NoSeeds
		search(t, run, func(trace []sim.TraceEvent) bool {
			r := tell.Why(trace)
			require.NotContains(t, r.Text, "crash")
			m := says.FindStringSubmatch(r.Text)
			if m == nil {
				return false
			}
			assert.Contains(t, tell.Sentence(trace[r.Cause]), "has read")
			var own []byte
			for _, e := range trace[:r.Cause] {
				if e.Process.String() == m[1] || e.From.String() == m[1] {
					own = append(own, e.Event+" "+e.Text+";"...)
				}
			}
			return regexp.MustCompile(`send ackWRITE[^;]*,` + m[2] + `.*;crash.*;send ackREAD`).Match(own)
		})
	}
}

// search tries seeds until the trace of a violation has a scene.
func search(t *testing.T, c sim.Config, scene func(trace []sim.TraceEvent) bool) {
	t.Helper()
	for seed := range uint64(5000) {
		if sim.Run(c, seed, nil).Violation != nil {
			var trace []sim.TraceEvent
			sim.Run(c, seed, sim.TraceTo(func(e sim.TraceEvent) { trace = append(trace, e) }))
			if scene(trace) {
				return
			}
		}
	}
	t.Fatalf("no run of %s has the expected reason: mend Why, or raise the seeds of search", c.Variant.Name)
}

// traceOf reads events of instance 1, one a line: a process, the kind of event, and its text. "p1 >p2 TEXT"
// is a message that arrives, and "p1 -p2 TEXT" one that is lost. A return ends with " counting " and its
// quorum, if it has recorded one.
func traceOf(lines string) (trace []sim.TraceEvent) {
	id := func(name string) process.ID {
		n, _ := strconv.ParseUint(name[1:], 10, 32)
		return process.ID(n)
	}
	for line := range strings.Lines(strings.TrimSpace(lines)) {
		p, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		kind, text, _ := strings.Cut(rest, " ")
		if !strings.ContainsAny(kind, ">-") {
			e := sim.TraceEvent{Event: kind, Process: id(p), Instance: 1}
			e.Text, e.Counted, _ = strings.Cut(text, " counting ")
			trace = append(trace, e)
			continue
		}
		e := sim.TraceEvent{Event: "send", From: id(p), To: id(kind[1:]), Text: text}
		e.Message = uint64(len(trace) + 1)
		if trace = append(trace, e); kind[0] == '>' {
			e.Event = "receive"
			trace = append(trace, e)
		}
	}
	return trace
}

// Each trace has signs of a mistake. The text names only what the trace proves.
func TestWhyNeedsEvidence(t *testing.T) {
	const (
		written = `
			p1 invoke write(1.p1.1, "X")
			p2 >p1 ackWRITE(L1,1.p1.1)
			p1 return write(1.p1.1) commit counting p2`
		violated = `
			p3 violation WC Write-commit: write(1.p1.1, "X") committed, but read(2.p3.1) returned ⊥`
		missed = `
			p3 return read(2.p3.1) commit ⊥ counting p2` + violated
		counted = `p1 wrote "X" in L1, round 1.p1.1, having counted p2. `
		wrote   = `p1 wrote "X" in L1, round 1.p1.1, to p2. `
		read    = `p3 then read ⊥ in L1, round 2.p3.1, from p2.`
	)
	for name, c := range map[string]struct{ trace, want string }{
		"a crash of a copy that reports a later round": {
			written + `
			p2 crash
			p3 invoke read(2.p3.1)
			p2 >p3 ackREAD(L1,2.p3.1,1.p2.2,"X")` + missed,
			wrote + `p2 reported "X" to p3, but the read did not return it. ` + read,
		},
		"records of another type": {
			written + `
			p2 put Vote{1 X}
			p2 crash
			p3 invoke read(2.p3.1)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)` + missed,
			wrote + `p2 crashed, and restarted without "X". ` + read,
		},
		"a retransmitted answer": {
			`
			p1 invoke write(1.p1.1, "X")
			p2 -p1 ackWRITE(L1,1.p1.1)
			p3 invoke read(2.p3.1)
			p2 >p3 ackREAD(L1,2.p3.1,1.p1.1,"X")
			p2 >p1 ackWRITE(L1,1.p1.1)
			p1 return write(1.p1.1) commit counting p2` + missed,
			wrote + `p2 reported "X" to p3, but the read did not return it. ` + read,
		},
		"a promise that was never stored": {
			`
			p3 invoke read(2.p3.1)
			p3 put copy(read=2.p3.1,written=0,⊥)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)
			p3 return read(2.p3.1) commit ⊥ counting p2
			p2 crash` + written + `
			p1 violation WC Write-commit: write(1.p1.1, "X") committed, but read(2.p3.1) returned ⊥`,
			`p3 read ⊥ in L1, round 2.p3.1, from p2. p2 crashed, and restarted without its promise for ` +
				`round 2.p3.1. p1 then wrote "X" in L1, round 1.p1.1, to p2.`,
		},
		"a crash after a durable promise": {
			`
			p3 invoke read(2.p3.1)
			p2 put copy(read=2.p3.1,written=0,⊥)
			p2 durable copy(read=2.p3.1,written=0,⊥)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)
			p3 return read(2.p3.1) commit ⊥ counting p2
			p2 crash` + written + `
			p1 violation WC Write-commit: write(1.p1.1, "X") committed, but read(2.p3.1) returned ⊥`,
			`p3 read ⊥ in L1, round 2.p3.1, from p2. p2 had acknowledged the READ of round 2.p3.1. ` +
				`It crashed, restarted, and still sent ackWRITE 1.p1.1. ` +
				`p1 then wrote "X" in L1, round 1.p1.1, to p2.`,
		},
		"a crash of the writer, and answers by other messages": {
			written + `
			p1 crash
			p3 invoke read(2.p3.1)
			p2 >p3 RELAYED(L1,2.p3.1)` + missed,
			wrote + `p3 then read ⊥ in L1, round 2.p3.1, having counted p2.`,
		},
		"a quorum of which one answer comes inside another message": {
			`
			p1 invoke write(1.p1.1, "X")
			p1 >p1 ackWRITE(L1,1.p1.1)
			p2 >p1 Votes(From:[p2])
			p1 return write(1.p1.1) commit counting p1, p2
			p3 invoke read(2.p3.1)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)` + missed,
			`p1 wrote "X" in L1, round 1.p1.1, having counted p1 and p2. ` + read,
		},
		"a relayed answer of a copy that crashes too early": {
			`
			p1 invoke write(1.p1.1, "X")
			p2 put copy(read=0,written=1.p1.1,"X")
			p3 >p1 Votes(From:[p2])
			p1 return write(1.p1.1) commit counting p2
			p2 crash
			p3 invoke read(2.p3.1)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)` + missed,
			counted + `p2 crashed before "X" was on disk, and restarted without it. ` + read,
		},
		"a relayed answer that the copy never gave": {
			`
			p1 invoke write(1.p1.1, "X")
			p3 >p1 Votes(From:[p2])
			p1 return write(1.p1.1) commit counting p2
			p3 invoke read(2.p3.1)
			p2 put copy(read=2.p3.1,written=0,⊥)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)` + missed,
			counted + `p1 counted p2 for the WRITE of round 1.p1.1, but p2 had not stored it. ` + read,
		},
		"an answer that arrives and is not counted": {
			`
			p1 invoke write(1.p1.1, "X")
			p2 >p1 ackWRITE(L1,1.p1.1)
			p1 >p1 ackWRITE(L1,1.p1.1)
			p1 return write(1.p1.1) commit counting p1
			p3 invoke read(2.p3.1)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)` + missed,
			`p1 wrote "X" in L1, round 1.p1.1, to p1. ` +
				`The quorums of round 1.p1.1 (p1) and round 2.p3.1 (p2) do not intersect. ` + read,
		},
		"registers that report no quorum": {
			`
			p1 invoke write(1.p1.1, "X")
			p1 >p1 ackWRITE(L1,1.p1.1)
			p1 return write(1.p1.1) commit
			p3 invoke read(2.p3.1)
			p2 >p3 ackREAD(L1,2.p3.1,0,⊥)` + missed,
			`p1 wrote "X" in L1, round 1.p1.1. ` + read,
		},
		"an own copy that counts without a message": {
			`
			p1 invoke write(1.p1.1, "X")
			p1 put copy(read=0,written=1.p1.1,"X")
			p1 durable copy(read=0,written=1.p1.1,"X")
			p2 >p1 ackWRITE(L1,1.p1.1)
			p1 return write(1.p1.1) commit counting p1, p2
			p3 invoke read(2.p3.1)
			p1 >p3 ackREAD(L1,2.p3.1,1.p1.1,"X")
			p3 return read(2.p3.1) commit ⊥ counting p1` + violated,
			`p1 wrote "X" in L1, round 1.p1.1, having counted p1 and p2. ` +
				`p1 reported "X" to p3, but the read did not return it. ` +
				`p3 then read ⊥ in L1, round 2.p3.1, from p1.`,
		},
		"rounds without incarnations, each used once": {`
			p1 crash
			p1 invoke propose(7.p1.0, "X")
			p1 violation CV Validity: L1: "Y" was decided, but never proposed`, ""},
		"a SKIP that another process has learned first": {
			`
			p1 fact learns(L1, no-op)
			p2 deliver []
			p3 deliver ["X"]
			p3 violation TO4 Total order: p3 delivers ["X"] in L1, where [] was delivered`,
			`p2 delivered no message in L1. p3 then delivered ["X"] in L1.`,
		},
		"a delivery that is not the accepted value": {
			`
			p2 invoke write(1.p2.1, ["Y"])
			p2 put copy(read=0,written=1.p2.1,"Y")
			p1 invoke propose(2.p1.1, ["X"])
			p1 return propose(2.p1.1) commit ["X"]
			p1 deliver ["X"]
			p1 >p2 DECISION(L1,2.p1.1)
			p2 deliver ["Z"]
			p2 violation TO4 Total order: p2 delivers ["Z"] in L1, where ["X"] was delivered`,
			`p1 decided ["X"] in L1. p2 then delivered ["Z"] in L1.`,
		},
		"a panic that names operations": {written + `
			p3 invoke read(2.p3.1)
			p3 return read(2.p3.1) commit "X"
			p3 violation Hygiene: no panic: read(2.p3.1) has no share of 1.p1.1`, ""},
		"the nack of another operation": {`
			p1 invoke read(2.p1.1)
			p2 >p3 nackREAD(L1,1.p3.1<2.p1.1)
			p1 return read(2.p1.1) abort by 3.p1.1
			p1 violation RWA Read-write-abort: read(2.p1.1) aborted, but the highest round is 2.p1.1`, ""},
		"a liar that has not lied": {`
			p4 liar
			p1 violation TO3 Validity: p1 delivers "X" at L1.0, but no process broadcast it`, ""},
	} {
		assert.Equal(t, c.want, tell.Why(traceOf(c.trace)).Text, name)
	}
}

func TestFactsWithoutARound(t *testing.T) {
	for text, want := range map[string]string{
		`learns(L2, no-op)`: "p1 learns no-op in L2", `learns(L1, ["X"])`: "p1 learns X",
		"votes(yes)": "p1 reports votes(yes)", "drops(3)": "p1 reports drops(3)",
	} {
		e := sim.TraceEvent{Event: "fact", Process: 1, Text: text}
		assert.Equal(t, want, tell.Sentence(e))
		assert.False(t, tell.Redundant(e), text)
	}
}
