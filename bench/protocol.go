package bench

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/seasons/catalog"
)

// A child is told what to do by lines of JSON on its standard input, and answers each by one on its standard
// output. It ends when its standard input does.
//
//	describe  tell the systems and the machine                 any time
//	reserve   tell free addresses of the machine               any time
//	spin      keep a core busy                                 any time
//	open      run members, or be the client of those elsewhere once
//	leader    tell which leader each member follows            any time after that
//	call      pass a request on to the member, a Callee        any time after that
//	load      begin to broadcast                               once
//	begin     begin to measure
//	lie       begin to lie                                     if it was opened for that
//	count     tell how much was measured until now
//	cut       end a window of the client, and begin the next
//	leave     make the client go to another member
//	end       end to measure
//	stop      end to broadcast, and wait for answers
//	settle    wait until everything is applied                 last
//	crash     end at once, like after kill -9                  there is no answer
//	remove    remove a directory that a crashed child has left any time
const (
	doDescribe = "describe"
	doReserve  = "reserve"
	doOpen     = "open"
	doLeader   = "leader"
	doCall     = "call"
	doLoad     = "load"
	doBegin    = "begin"
	doLie      = "lie"
	doCount    = "count"
	doSpin     = "spin"
	doCut      = "cut"
	doLeave    = "leave"
	doEnd      = "end"
	doStop     = "stop"
	doSettle   = "settle"
	doCrash    = "crash"
	doRemove   = "remove"
)

// request tells a child what to do.
type request struct {
	Do      string        `json:"do"`
	Open    *openRequest  `json:"open,omitempty"`
	At      []process.ID  `json:"at,omitempty"`      // load: all that broadcast, in the child or not.
	Seed    uint64        `json:"seed,omitempty"`    // load: for its random numbers.
	Given   uint64        `json:"given,omitempty"`   // settle: how many messages there were in all.
	Profile bool          `json:"profile,omitempty"` // begin: whether end is to return a CPU profile.
	Slice   time.Duration `json:"slice,omitempty"`   // begin: the width of a slice of the timeline.
	Host    string        `json:"host,omitempty"`    // reserve: the address of the machine.
	Count   int           `json:"count,omitempty"`   // reserve: how many.
	Dir     string        `json:"dir,omitempty"`     // remove; describe: what to tell the file system of.

	Call     json.RawMessage `json:"call,omitempty"`     // call.
	Lie      LieKind         `json:"lie,omitempty"`      // lie.
	Answered bool            `json:"answered,omitempty"` // cut, count: whether to wait for an answer first.
	Shares   *shares         `json:"shares,omitempty"`   // load: nil if they are equal.
	Aligned  bool            `json:"aligned,omitempty"`  // load: see cluster.aligned.

	GaveUp bool `json:"gaveUp,omitempty"` // stop: the missing answers will not come.
}

// openRequest says what members to run.
type openRequest struct {
	Setting Setting      `json:"setting"`
	Nodes   []process.ID `json:"nodes,omitempty"` // Those in this child.
	Peers   []string     `json:"peers,omitempty"` // The addresses of all processes, by id − 1.
	// Reach has other addresses for a member, at which it reaches the others over links with delays.
	// For the client, it has the gates as seen from the place of each member.
	Reach     map[process.ID][]string `json:"reach,omitempty"`
	Dir       string                  `json:"dir,omitempty"`
	Disks     []string                `json:"disks,omitempty"`
	Memory    string                  `json:"memory,omitempty"`    // The directory of a segment.
	Prepare   bool                    `json:"prepare,omitempty"`   // As beside other systems.
	Gate      string                  `json:"gate,omitempty"`      // The host of the gates, if there are any.
	Repeats   bool                    `json:"repeats,omitempty"`   // Messages may come again.
	Suspicion time.Duration           `json:"suspicion,omitempty"` // 0 is the default.
	RoundTrip time.Duration           `json:"roundTrip,omitempty"` // The longest between two members.
	Again     bool                    `json:"again,omitempty"`     // On what was there.
	Gates     []string                `json:"gates,omitempty"`     // Of all members, if this is their client.

	Credentials map[string][]byte `json:"credentials,omitempty"` // See makeCredentials.
	MayLie      bool              `json:"mayLie,omitempty"`

	// With a fault.
	GatesAt  []string `json:"gatesAt,omitempty"`  // Where the gates listen, by id − 1.
	Forwards bool     `json:"forwards,omitempty"` // For the client: followers take messages.
}

// reply answers a request. Of a failure it has the error, and nothing else.
type reply struct {
	Error     string          `json:"error,omitempty"`
	PortLost  bool            `json:"portLost,omitempty"`  // open: another program has a port.
	Systems   []SystemInfo    `json:"systems,omitempty"`   // describe.
	Host      *Host           `json:"host,omitempty"`      // describe.
	Absent    bool            `json:"absent,omitempty"`    // describe: the directory is missing.
	Addresses []string        `json:"addresses,omitempty"` // reserve; open: the gates, by Nodes.
	Opened    []time.Duration `json:"opened,omitempty"`    // open, by Nodes.
	Leaders   []process.ID    `json:"leaders,omitempty"`   // leader, by Nodes.
	Instance  uint64          `json:"instance,omitempty"`  // leader: the last one that was applied here.
	Used      usage           `json:"used"`                // begin, count and end.
	Counted   int64           `json:"counted,omitempty"`   // count.
	Loads     []loadResult    `json:"loads,omitempty"`     // stop.
	Settled   []settledReply  `json:"settled,omitempty"`   // settle.
	Profile   []byte          `json:"profile,omitempty"`   // end.
	Answer    json.RawMessage `json:"answer,omitempty"`    // call.

	// With a fault.
	Forwards  bool    `json:"forwards,omitempty"`  // open.
	Takeovers int     `json:"takeovers,omitempty"` // leader: of all members here.
	Applied   uint64  `json:"applied,omitempty"`   // leader: by all members here.
	Unready   bool    `json:"unready,omitempty"`   // leader: a member without storage is not ready.
	Window    *Window `json:"window,omitempty"`    // cut.
}

// settledReply is what one process delivered.
type settledReply struct {
	Process  process.ID `json:"process"`
	Count    uint64     `json:"count"`
	Repeated uint64     `json:"repeated,omitempty"`
	Digest   string     `json:"digest"`
}

// parseRequest reads a line, which may name variants of a catalog. The error says what is wrong with it.
func parseRequest(line []byte, of *catalog.Catalog) (request, error) {
	var r request
	if err := json.Unmarshal(line, &r); err != nil {
		return r, fmt.Errorf("request %.80q: %w: expected one line of JSON", line, err)
	}
	if r.Do != doOpen {
		return r, nil
	}
	if r.Open == nil {
		return r, fmt.Errorf("request %q without nodes: expected some to open", r.Do)
	}
	if err := r.Open.Setting.check(of, MaxProcesses); err != nil {
		return r, err
	}
	n := r.Open.Setting.Processes
	if r.Open.Gates != nil {
		r.Open.Peers = r.Open.Gates
	}
	if len(r.Open.Peers) != n {
		return r, fmt.Errorf("%d peers: expected %d, as there are processes", len(r.Open.Peers), n)
	}
	if gates := len(r.Open.GatesAt); gates != 0 && gates != n {
		return r, fmt.Errorf("%d gates: expected %d, as there are processes", gates, n)
	}
	for id, reach := range r.Open.Reach {
		if len(reach) != n {
			return r, fmt.Errorf("%d addresses for %v: expected %d, as there are processes",
				len(reach), id, n)
		}
	}
	for i, id := range r.Open.Nodes {
		if id < 1 || int(id) > n || slices.Contains(r.Open.Nodes[:i], id) {
			return r, fmt.Errorf("node %d: expected 1 to %d, each once", id, n)
		}
	}
	return r, nil
}

// parseReply reads a line. The error is what the child says it is, or says what is wrong with it.
func parseReply(line []byte) (reply, error) {
	var r reply
	if err := json.Unmarshal(line, &r); err != nil {
		return r, fmt.Errorf("reply %.80q: %w: expected one line of JSON", line, err)
	}
	if r.Error != "" {
		return r, &childError{r.Error, r.PortLost}
	}
	return r, nil
}

// childError is what a child says went wrong.
type childError struct {
	text     string
	portLost bool
}

func (e *childError) Error() string { return e.text }
