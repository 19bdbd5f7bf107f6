//go:build long || hunt

package judge_test

// answer is the solution of a lab with some replacements.
type answer struct {
	lab     int
	name    string
	changes []string // Pairs of old and new text.
	names   string   // A pattern for the verdict.
	at      string   // A pattern for the event that the verdict opens.
}

func with(changes ...string) []string { return changes }

const (
	ackWrite = "c.disk.Store(c.Copy, func() { c.net.AckWrite(from, k) })"
	earlyAck = "c.disk.Store(c.Copy, nil); c.net.AckWrite(from, k)"
	ackRead  = "c.disk.Store(c.Copy, func() { c.net.AckRead(from, k, written, value) })"
	onWrite  = "k.Less(c.highest()) {\n\t\tc.net.NackWrite"
	onRead   = "k.Less(c.highest()) {\n\t\tc.net.NackRead"

	deleteEqual = "m := l.waiting[n]; " +
		"for o := range l.waiting { if l.waiting[o] == m { delete(l.waiting, o) } }"
)

// staged has the points of wrong answers to lab 2. Each mistake costs its stage, and the whole suite.
var staged = map[string]int{
	"the code of lab 1": 0, "value not stored": 65, "promise not stored": 65, "no retrieve": 65,
	"record without the value": 65, "ack before durable": 70, "late value": 75, "repeated read refused": 85,
	"no retrieve, and a copied value": 65,
}

// system is an answer to lab 10. It has one wrong answer to an earlier lab, and fails a trial first.
type system struct{ answer, trial, names string }

var wrong = []answer{
	{
		1, "no promise", with("c.Read = k", ""), "acknowledges .*, although it has promised ballot",
		"sends ack",
	},
	{
		1, "equal rounds refused", with(onWrite, "!c.highest().Less(k) {c.net.NackWrite"),
		"refuses Accept 1: X, although it has seen no higher ballot", "sends nackWRITE",
	},
	{
		1, "wrong round of the value", with("k, c.Written, c.Value)", "k, c.Read, c.Value)"),
		"lacks the last accepted value with its ballot", "sends ackREAD",
	},
	{
		1, "silent refusal", with("c.net.NackWrite(from, k, c.highest())", ""), "never answers Accept",
		"receives WRITE",
	},
	{
		1, "refusal names its own round", with("NackRead(from, k, c.highest())", "NackRead(from, k, k)"),
		"names no higher ballot", "sends nackREAD",
	},
	{
		1, "rounds swapped", with("from, k, c.Written,", "from, c.Written, k,"),
		"p2 answers Prepare 1 with ballot 0,", "p2 sends ackREAD",
	},
	{
		1, "rounds of a refusal swapped",
		with("NackWrite(from, k, c.highest())", "NackWrite(from, c.highest(), k)"),
		"answers Accept 1: . with ballot 2,", "sends nackWRITE",
	},
	{
		1, "refusal of the other kind", with("c.net.NackWrite", "c.net.NackRead"),
		"answers Accept 1: . with the Nack of a Prepare", "sends nackREAD",
	},
	{
		1, "refusal to the wrong process", with("NackRead(from,", "NackRead(c.highest().Process,"),
		"answers Prepare 1, but sends the answer to p", "sends nackREAD",
	},
	{
		1, "no return after a refusal",
		with("NackWrite(from, k, c.highest())\n\t\treturn", "NackWrite(from, k, c.highest())"),
		"sends Accepted 1 after Nack", "sends ackWRITE",
	},
	{
		1, "logs", with("c.Read = k", `kit.Log("READ %v from %v", k, from)`),
		`(?s)promised ballot.*Your log:.*event \d+, p2: READ \d from p[13]`, "sends ack",
	},
	{
		1, "lower WRITE of its value acknowledged",
		with(onWrite, "string(v) != string(c.Value) && "+onWrite),
		"acknowledges Accept .: X, although", "sends ackWRITE",
	},
	{
		1, "value not taken", with("c.Written, c.Value = k, v", "c.Written = k"),
		"lacks the last accepted value", "sends ackREAD",
	},

	{
		2, "the code of lab 1",
		with(ackWrite, "c.net.AckWrite(from, k)", ackRead, "c.net.AckRead(from, k, written, value)"),
		"(?s)never stores this.*has reached no stage", "sends ack",
	},
	{
		2, "no retrieve, and a copied value",
		with("c.Copy = disk.Retrieve()", "",
			"c.Written, c.Value\n", "c.Written, append([]byte{}, c.Value...)\n"),
		"(?s)✗.Recovery.*✓.Late answers", "sends ack",
	},
	{
		2, "value not stored", with(ackWrite, "c.net.AckWrite(from, k)"),
		"(?s)never stores this value.*✗.Writes survive, ✓.Promises survive", "sends ackWRITE",
	},
	{
		2, "ack before durable", with(ackWrite, earlyAck), "p2 sends Accepted . before its record is durable",
		"p2 sends ackWRITE",
	},
	{
		2, "promise not stored", with(ackRead, "c.net.AckRead(from, k, written, value)"),
		"never stores this promise", "sends ackREAD",
	},
	{
		2, "no retrieve", with("c.Copy = disk.Retrieve()", ""),
		"ignores its durable record after the recovery", "sends ack",
	},
	{
		2, "record without the value",
		with("c.Copy, func() { c.net.AckRead", "register.Copy{Read: k}, func() { c.net.AckRead"),
		"a later record erases this value", "sends ackWRITE",
	},
	{
		2, "late value", with("k, written, value)", "k, c.Written, c.Value); _, _ = written, value"),
		"a value that arrived after the Prepare", "sends ackREAD",
	},
	{
		2, "repeated read refused", with(onRead, "!c.highest().Less(k) {c.net.NackRead"),
		"refuses Prepare 1, although it has seen no higher ballot", "sends nackREAD",
	},
	{
		2, "ack before durable, among harmless differences",
		with(ackWrite, "c.Read = k; "+earlyAck, "c.Read = k\n", "c.disk.Store(c.Copy, nil); c.Read = k\n",
			ackRead, "c.disk.Store(c.Copy, func() { "+ackRead+" })"),
		"sends Accepted . before its record is durable", "sends ackWRITE",
	},

	{
		3, "read ignored", with("value = found", ""), `writes Y .*, although its read has returned "X"`,
		"writes Y",
	},
	{3, "abort ignored", with("!written", "false"), "decides X, although its write has aborted", "decides X"},
	{
		3, "own value decided", with("Decide(value)", "Decide(v)"), "not the value that it has written",
		"decides Y",
	},
	{
		3, "no write", with("value = found", "out.Decide(found); return"), "decides . without a write",
		"decides",
	},
	{3, "no return", with("(higher)\n\t\t\treturn", "(higher)"), "after its propose has ended", "aborts"},
	{
		3, "no write of its own value",
		with("value = found", "if value = found; string(found) == string(v) { out.Decide(v); return }"),
		"decides X without a write", "decides X",
	},
	{
		3, "abort ignored for its own value", with("!written", "!written && string(found) != string(v)"),
		"decides X, although its write has aborted", "decides X",
	},

	{
		4, "one retry", with("{ l.attempt(n) }", "{ if l.Waits(n) { l.wire.Data(n, l.waiting[n]) } }"),
		"gives up m1 after 2 attempts", "is lost",
	},
	{4, "no memory", with("l.taken[n] = true", ""), "delivers m1 a second time", "p2 delivers m1"},
	{
		4, "duplicate not acknowledged", with("l.taken[n] ||", "!l.taken[n] &&"),
		"does not acknowledge the duplicate of m1", "p2 receives DATA",
	},
	{
		4, "rejection ignored", with("Deliver(m) {", "Deliver(m) || true {"), "although it was rejected",
		"sends ack",
	},
	{
		4, "restart ignored", with("clear(l.taken)", ""), "drops the new message m2 after the recovery",
		"receives DATA",
	},
	{
		4, "wrong number acknowledged", with("Ack(n)", "Ack(n + 1)"),
		`answers DATA\(m1 #1\) with ack\(#2\)`, "sends ack",
	},
	{
		4, "duplicates by content",
		with("taken   map[uint64]", "taken map[any]", "= map[uint64]bool", "= map[any]bool",
			"taken[n] ||", "taken[m] ||", "taken[n] =", "taken[m] ="),
		"with the content m1, and p2 never delivers one", `p2 receives DATA.*#2`,
	},
	{
		4, "one number for each content",
		with("taken   map[uint64]bool", "taken map[any]uint64", "= map[uint64]bool", "= map[any]uint64",
			"taken[n] ||", "taken[m] == n ||", "taken[n] = true", "taken[m] = n"),
		"with the content m1, and p2 delivers one of them twice", "p2 delivers m1",
	},
	{
		4, "acknowledged by content", with("\tdelete(l.waiting, n)", deleteEqual),
		"with the content m1, and p2 never delivers one", "p2 receives DATA",
	},
	{
		4, "cancelled by content", with("{ delete(l.waiting, n) }", "{ "+deleteEqual+" }"),
		"with the content m1, and p2 never delivers one", "sends DATA",
	},
	{4, "ack ignored", with("\tdelete(l.waiting, n)", ""), "but keeps the message", "receives ack"},
	{
		4, "nil map", with("l.taken = map[uint64]bool{}", ""),
		`(?s)panics.*panic: .*nil map.*link.go:\d+: in .*OnData`, "receives DATA",
	},

	{5, "no suspicion", with("delete(d.last, from)", ""), "still trusts p1, which is silent", "p2's timer"},
	{
		5, "epochs ignored", with("b.Epoch < lowest", "lowest == 0"),
		"trusts p1, which crashes and recovers for ever", "elects p1",
	},
	{
		5, "always fit", with("heardBy := 1", "heardBy := 3"), "trusts p1, which hears no other process",
		"HEARTBEAT",
	},
	{
		5, "old timers run", with("\t\tstop()", ""), "drops its leader, although heartbeats arrive",
		"elects|no leader",
	},
	{5, "no candidate itself", with("Fit: d.Fit()", "Fit: false"), "disagree for good", "HEARTBEAT"},
	{
		5, "no suspicion, and the last process leads",
		with("delete(d.last, from)", "", "< lowest", "<= lowest"),
		"still trusts p3, which is silent", "p1's timer",
	},

	{
		7, "no slow disk", with("slow.StallDisk(2)", ""),
		"(?s)ack-before-force.*No run of your test stalls a disk", "has read",
	},
	{
		7, "false alarm", with(`written && v != "X"`, `!written || v != "X"`),
		`(?s)A sound part fails.*"X is lost"`, "has read",
	},
	{
		7, "result not checked", with("!= kit.Aborted", "== kit.Pending"),
		"(?s)forgotten-promise.*does not check the result", "p3 has written",
	},

	{
		8, "pair or majority", with(">= 4", ">= 4 || len(acked) >= 3"), "disjoint.*p1 and p2.*p3, p4 and p5",
		"has read",
	},
	{
		8, "only the pair", with("votes := len(acked)", "votes := 2"),
		"still waits with the acknowledgements of p2, p3, p4 and p5", "receives ackWRITE",
	},
	{
		8, "reads need more", with(">= 4", ">= 4 && (!reading || len(acked) > 2)"),
		"read of ballot 2 still waits with the acknowledgements of p1 and p2", "receives ackREAD",
	},

	{
		9, "reserve never asked", with("sent := t.Net.SSend(to, m)", "sent := retransmit.Ticket{}"),
		"never asks p3", "ackWRITE",
	},
	{
		9, "timer not cancelled", with("\t\tstop()", ""), "to p3 after its operation has ended",
		"sends WRITE .* to p3",
	},
	{
		9, "smaller quorums",
		with("return registers(",
			"c.Enough = func(bool, []process.ID, []process.ID) bool { return true }; return registers("),
		"quorums are disjoint", "has read",
	},
}
