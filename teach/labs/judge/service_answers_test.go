//go:build long

package judge_test

import "slices"

// Lines of the solution of lab 11, which the other answers replace.
const (
	storeImport  = "import ("
	storeTable   = "Last   map[process.ID]Reply"
	storeMade    = "Last: map[process.ID]Reply{}"
	storeFields  = "\tstate   State\n"
	storeWait    = "s.waiting[from] = max(s.waiting[from], r.Seq)"
	storePropose = "s.host.Propose(Entry{from, r})"
	storeApply   = "e := entry.(Entry)"
	storeIsNew   = "if e.Seq > s.state.Last[e.Client].Seq {"
	storeKeep    = "s.state.Last[e.Client] = Reply{e.Seq, s.state.Values[e.Op.Key]}"
	storeWaits   = "if s.waiting[e.Client] == e.Seq {"
	storeAnswer  = "s.host.Reply(e.Client, s.state.Last[e.Client])"
	storeTake    = "{ return s.state }"
	storeRestore = "{ s.state = snapshot.(State) }"
	storeClient  = "\trequest Request\n"
	storeNumber  = "c.request = Request{c.request.Seq + 1, op}"
	storeMatch   = "r.Seq == c.request.Seq"
	storeRotate  = "c.server = c.server%kit.Servers + 1"
	storeRetry   = storeRotate + "\n\tc.host.Send(c.server, c.request)"
)

// Lines that several answers add.
const (
	fromTable = "if last := s.state.Last[from]; r.Seq <= last.Seq { s.host.Reply(from, last); return }\n"
	localRead = "s.host.Reply(from, Reply{r.Seq, s.state.Values[r.Op.Key]}); return"
	resultKey = "[2]uint64{uint64(e.Client), e.Seq}"
)

// keptResults keeps each result by its client and number. The line may delete older ones.
func keptResults(line string) []string {
	return with(storeTable, storeTable+"\nAll map[[2]uint64]string",
		storeMade, storeMade+", All: map[[2]uint64]string{}",
		storeKeep, storeKeep+"\ns.state.All["+resultKey+"] = s.state.Values[e.Op.Key]\n"+line,
		storeAnswer, "s.host.Reply(e.Client, Reply{e.Seq, s.state.All["+resultKey+"]})")
}

// markedReads keeps a Get out of the log. The server reads when it applies a marker that meets the condition.
func markedReads(condition string) []string {
	return with(
		"// Server is one", "type marker struct { client process.ID; seq uint64 }\n\n// Server is one",
		storeFields, storeFields+"reads map[process.ID]Request\n",
		"state: state,", "state: state, reads: map[process.ID]Request{},",
		storeWait, "if !r.Op.Append { s.reads[from] = r; s.host.Propose(marker{from, r.Seq}); return }\n"+
			fromTable+storeWait,
		storeApply, `if m, is := entry.(marker); is {
			if r := s.reads[m.client]; `+condition+` {
				s.host.Reply(m.client, Reply{r.Seq, s.state.Values[r.Op.Key]})
			}
			return
		}
		`+storeApply)
}

// store is an answer to lab 11.
type store struct {
	name    string
	changes []string // To the solution.
	points  int
	names   string // A pattern for the verdict, with its question and its output.
}

// rightStores have different designs.
var rightStores = []store{
	{name: "all calls through the log"},
	{name: "reads behind a marker", changes: markedReads("r.Seq == m.seq")},
	{name: "a window of results, and each server twice", changes: slices.Concat(
		keptResults("delete(s.state.All, [2]uint64{uint64(e.Client), e.Seq - 50})"),
		with(storeClient, storeClient+"tries int\n", storeNumber, "c.server, c.tries = 1, 0\n"+storeNumber,
			storeRotate, "if c.tries++; c.tries%2 == 0 { "+storeRotate+" }"))},
	{name: "all servers are asked and answer, from a table of lengths", changes: with(
		storeTable, "last map[process.ID]*[2]uint64", storeMade, "last: map[process.ID]*[2]uint64{}",
		storeIsNew, "if l := s.state.last[e.Client]; l == nil || e.Seq > l[0] {",
		storeKeep, "s.state.last[e.Client] = &[2]uint64{e.Seq, uint64(len(s.state.Values[e.Op.Key]))}",
		storeWaits, "if l := s.state.last[e.Client]; l[0] == e.Seq {",
		storeAnswer, "s.host.Reply(e.Client, Reply{e.Seq, s.state.Values[e.Op.Key][:l[1]]})",
		storeTake, "{ return &s.state }", storeRestore, "{ s.state = *snapshot.(*State) }",
		storeNumber+"\n\tc.host.Send(c.server, c.request)", storeNumber+"\nc.OnTimeout()",
		storeRetry, "for p := range process.ID(kit.Servers) { c.host.Send(p+1, c.request) }")},
	{name: "the client polls the table", changes: with(storeWait, fromTable, storeWaits, "if false {")},
	{name: "the entry names the server that answers", changes: with(
		"\tClient process.ID\n", "\tClient, Via process.ID\n", storeWait, "",
		storePropose, "s.host.Propose(Entry{from, s.host.Self(), r})",
		storeWaits, "if e.Via == s.host.Self() {")},
	{name: "each entry has all waiting requests", changes: with(
		storeImport, `import ("maps"; "slices"`, storeFields, storeFields+"open map[process.ID]Entry\n",
		"state: state,", "state: state, open: map[process.ID]Entry{},",
		storePropose, "if r.Seq >= s.open[from].Seq { s.open[from] = Entry{from, r} }\n"+
			"s.host.Propose(s.open)",
		storeApply, `batch := entry.(map[process.ID]Entry)
			for _, client := range slices.Sorted(maps.Keys(batch)) { s.execute(batch[client]) }
		}

		func (s *Server) execute(e Entry) {
			if s.open[e.Client].Seq <= e.Seq { delete(s.open, e.Client) }`)},
}

// wrongStores are in the order of the stages at which they fall.
var wrongStores = []store{
	{
		"no log", with(storePropose, "s.Apply(Entry{from, r})", storeRotate, ""), 0,
		"RESTARTS with empty memory",
	},
	{
		"server 0", with("server: 1", "server: 0"), 0,
		`The host refuses a Send to the ID 0\. .*store\.go:\d+`,
	},
	{"reply to a server", with("Reply(e.Client,", "Reply(1,"), 0, "The host refuses a Reply to the ID 1"},
	{"no Done", with(storeMatch, "false"), 0, "but has not called Done"},
	{"flood", with(storePropose, "for { "+storePropose+" }"), 0, "The host refuses a flood"},
	{
		"trivial", with(storeIsNew, "{", storeRetry, "", storeMatch, "true"), 10,
		"NEVER gets.*times out",
	},
	{"safe but dead", with(storeRetry, ""), 10, "the client has sent nothing"},
	{"no table", with(storeIsNew, "{"), 20, `"a1;" twice, but it was appended only once.*p4 NEVER gets`},
	{"new number for a retry", with(storeRotate, "c.request.Seq++\n"+storeRotate), 20, "appended only once"},
	{
		"no answer to a retry", with(storeWaits, "if fresh && s.waiting[e.Client] == e.Seq {",
			storeIsNew, "fresh := e.Seq > s.state.Last[e.Client].Seq; if fresh {"),
		20, "none has replied.*p4 NEVER gets",
	},
	{
		"equal calls are one", with(storeNumber, "if !op.Append || op != c.request.Op { "+storeNumber+" }"),
		20, "appended twice, but the value contains it only once",
	},
	{
		"present value for a retry",
		with(storeAnswer, "s.host.Reply(e.Client, Reply{e.Seq, s.state.Values[e.Op.Key]})"), 35,
		"must end with",
	},
	{"table at the receiver", with(storeIsNew, "{", storeWait, fromTable+storeWait), 40, "only once"},
	{"any reply", with(storeMatch, "true"), 40, "must end with|nobody has appended|only once"},
	{"an older number is new", with("e.Seq > s.state", "e.Seq != s.state"), 40, "DUPLICATE|DELAYED|LATE"},
	{"one server", with(storeRotate, ""), 50, "has asked only p1, which has been (down|cut off)"},
	{
		"each request is proposed once", with(storeWait, fromTable+"if s.waiting[from] >= r.Seq { return }\n"+
			storeWait), 50, "none has replied",
	},
	{
		"local read", with(storeWait, "if !r.Op.Append { "+localRead+" }\n"+storeWait), 60,
		"had ended before the second began",
	},
	{"read at any marker of the client", markedReads("r.Seq > 0"), 60, "had ended before the second began"},
	{
		"snapshot without the table",
		with(storeTake, "{ return s.state.Values }",
			storeRestore, "{ s.state.Values = snapshot.(map[string]string) }"),
		75, `RESTORES.*\n\nServer\.state\.Last\n  after Apply: +\{p4:\{Seq:1 [^\n]*\n  after Restore: +\{\}$`,
	},
	{
		"no restore at a running server",
		with(storeRestore, "{ if len(s.state.Last) == 0 { s.state = snapshot.(State) } }"), 75,
		`Server\.state\.Last\n  after Apply`,
	},
	{
		"nil table after a restore",
		with(storeRestore, "{ s.state = State{Values: snapshot.(State).Values} }"), 75,
		`Your code panics.*nil map\s+store\.go:\d+`,
	},
	{"host in the snapshot", with(storeTake, "{ return s }"), 75, "refuses a snapshot that contains a host"},
	{"all results", keptResults(""), 90, `server p1 has grown.*Server\.state\.All`},
	{
		"all requests of a client", with(storeClient, storeClient+"old []uint64\n",
			storeNumber, storeNumber+"\nc.old = append(c.old, c.request.Seq)"), 90,
		`client p4 has grown.*Client\.old`,
	},
	{
		"silent clients are forgotten", with(storeTable, storeTable+"\nEntries int; Heard [7]int",
			storeIsNew, `s.state.Entries++
			s.state.Heard[e.Client] = s.state.Entries
			for p, heard := range s.state.Heard {
				if s.state.Entries-heard > 100 { delete(s.state.Last, process.ID(p)) }
			}
			`+storeIsNew), 90, "DUPLICATE",
	},
}
