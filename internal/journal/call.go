package journal

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"

	"paxon/history/journals"
	"paxon/machine"
)

// The kinds of request, besides those of package journals.
const (
	Session  journals.Kind = "session" // It opens a session.
	Whole    journals.Kind = "whole"   // A read that returns all entries.
	Tail     journals.Kind = "tail"    // The entries from Request.From on. It needs no quorum.
	InTerm   journals.Kind = "term"    // A command that the job of the replica sends, if it has one.
	AsLeader journals.Kind = "leader"  // A command that the replica sends by AsLeader, if it leads.
	Step     journals.Kind = "step"    // Its command is two durations: the error of the clock, and how long.
)

// path is the beginning of a request's path. The kind follows.
const path = "/journal/"

// Request is a call of a replica.
type Request struct {
	Kind    journals.Kind
	Command []byte // Of Do, InTerm, AsLeader and Step.
	Ticket  string // Of Do in a session.
	From    int    // Of Tail: the index of the first entry.
}

// Reply is the answer to a Request.
type Reply struct {
	journals.Answer
	Ticket  string           // The next one of the session, empty if that has expired.
	Entries []journals.Entry // Of Whole and Tail.
	Status  machine.Status   // Of View.
	Error   string           // The reason for another outcome than Done.
	Wrong   bool             // No fault explains the error.
}

// Call sends a request to the server at a URL. A call without a reply has the outcome Unknown. The error is
// one that no fault explains.
func Call(ctx context.Context, c *http.Client, server string, q Request) (reply Reply, err error) {
	query := url.Values{"ticket": {q.Ticket}, "from": {strconv.Itoa(q.From)}}
	address := server + path + string(q.Kind) + "?" + query.Encode()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(q.Command))
	if err != nil {
		return Reply{}, err
	}
	response, lost := c.Do(request)
	if lost == nil {
		lost = json.NewDecoder(response.Body).Decode(&reply)
		_ = response.Body.Close() // The reply is read.
	}
	if lost != nil {
		reply = Reply{
			Ticket: q.Ticket, Error: lost.Error(),
			Outcome: journals.Unknown,
		}
	}
	if reply.Wrong {
		return reply, fmt.Errorf("SM2 Once: the command %.20q with the ticket %q ended with %q: expected "+
			"its result, or an error that a fault explains", q.Command, q.Ticket, reply.Error)
	}
	return reply, nil
}
