package api

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"time"

	"paxon/client"
	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

const (
	membersPath = "/v1/members"
	// editTime is how long a request waits for its edit by default.
	editTime = time.Minute
	// editBytes bounds the body of that request.
	editBytes = 64 << 10
)

func (h *handler) memberRoutes() []route {
	return []route{
		{http.MethodGet, membersPath, h.members, true},
		{http.MethodPost, membersPath, h.whole(h.edit), true},
		{http.MethodPost, joinPath, h.whole(h.join), true},
	}
}

func (h *handler) members(w http.ResponseWriter, r *http.Request) {
	s, err := h.node.Status(r.Context())
	if err != nil {
		answerError(w, err)
		return
	}
	answer(w, http.StatusOK, membersOf(s))
}

func membersOf(s node.Status) client.Members {
	c := s.Configuration
	all := client.Members{
		Epoch: c.Epoch, From: c.From, Leader: s.Leader, Processes: []client.Member{},
		Retired: append([]process.ID{}, c.Retired...), Limits: client.Limits(c.Limits),
	}
	for _, p := range c.Processes() {
		label := c.Home(p).Label
		m := client.Member{
			ID: p, Address: c.Home(p).Address, Name: label.Name, Meta: client.Meta(label.Meta),
			Spare: c.Waits(p, tob.WishSpare), Joining: c.Waits(p, tob.WishMember), Succeeds: c.Succeeds(p),
		}
		if m.Role, m.Becomes = c.Role(p); p == s.Process {
			m.Address, m.Connected, m.Next = s.Address, true, s.NextBatch
		}
		if i := slices.IndexFunc(s.Peers, func(o node.Peer) bool { return o.ID == p }); i >= 0 {
			m.Address, m.Connected, m.Next = s.Peers[i].Address, s.Peers[i].Connected, s.Peers[i].Next
		}
		if home := c.Home(p); !home.Default && home.Address != m.Address {
			m.Announced = home.Address
		}
		all.Processes = append(all.Processes, m)
	}
	for _, d := range s.Disks {
		disk := client.SharedDisk{Number: d.Number, Path: d.Path, State: d.State.String()}
		if d.Err != nil {
			disk.Failure = d.Err.Error()
		}
		all.Disks = append(all.Disks, disk)
	}
	return all
}

func (h *handler) edit(w http.ResponseWriter, r *http.Request) {
	e, wait, err := editOf(w, r)
	if err != nil {
		answerError(w, err)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), wait)
	defer cancel()
	c, err := h.node.Edit(ctx, e)
	if err != nil {
		answerError(w, editProblem(err, wait))
		return
	}
	s, _ := h.node.Status(r.Context()) // It is empty if the edit has removed this process.
	s.Configuration = c
	answer(w, http.StatusOK, membersOf(s))
}

// editOf reads a request for an edit, and how long it may wait.
func editOf(w http.ResponseWriter, r *http.Request) (_ node.Edit, wait time.Duration, err error) {
	wait = editTime
	for key, values := range r.URL.Query() {
		wait, err = time.ParseDuration(values[0])
		if key != "timeout" || len(values) > 1 || err != nil || wait <= 0 {
			return node.Edit{}, 0, malformed("query %.40s=%.40q: expected one timeout above 0, such as 30s",
				key, values)
		}
	}
	var e client.Edit
	body := json.NewDecoder(http.MaxBytesReader(w, r.Body, editBytes))
	body.DisallowUnknownFields()
	if err = body.Decode(&e); err == nil && !errors.Is(body.Decode(&e), io.EOF) {
		err = errors.New("more follows the object")
	}
	if err == nil && len(e.Add)+len(e.Learn)+len(e.Remove)+len(e.Addresses) == 0 && !e.Cancel &&
		e.Leader == 0 && e.Limits == (client.Limits{}) && len(e.AddDisks)+len(e.RemoveDisks) == 0 {
		err = errors.New("it changes nothing")
	}
	if err != nil {
		return node.Edit{}, 0, malformed(`the body: %w: expected JSON with any of add, learn, remove, `+
			`addresses, leader, limits, cancel, addDisks and removeDisks, `+
			`such as {"add":[4],"addresses":{"4":"10.0.0.4:7101"}}`, err)
	}
	return node.Edit{
		Add: e.Add, Learn: e.Learn, Remove: e.Remove, Addresses: e.Addresses, Leader: e.Leader,
		Limits: tob.Agreed(e.Limits), AddDisks: e.AddDisks, RemoveDisks: e.RemoveDisks, Cancel: e.Cancel,
	}, wait, nil
}

func editProblem(err error, wait time.Duration) error {
	var (
		rejected *tob.EditError
		wrong    *node.ConfigError
		undone   *node.UndoneError
		waiting  *node.WaitError
	)
	switch {
	case errors.As(err, &rejected):
		return refusal(http.StatusConflict, "rejected", "%w", err)
	case errors.As(err, &wrong):
		return refusal(http.StatusConflict, "rejected", "%s: %s: expected %s",
			wrong.Key, wrong.Came, wrong.Expected)
	case errors.As(err, &undone):
		return refusal(http.StatusConflict, "undone", "%w", err)
	case errors.Is(err, context.DeadlineExceeded) && errors.As(err, &waiting):
		return refusal(http.StatusGatewayTimeout, "unfinished", "the membership change is not in force "+
			"after %v, and may go on: it waits for %s: repeat the request to wait again, "+
			`or call the change off by {"cancel":true}`, wait, waiting.For)
	}
	return err
}
