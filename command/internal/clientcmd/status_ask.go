package clientcmd

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"paxon/client"
	"paxon/internal/lookup"
)

// told is the status of a process, with what its peers have told it about themselves, by their numbers.
type told struct {
	own    json.RawMessage
	others map[string]json.RawMessage
}

// sources are the processes of --to. One of the two lists is empty.
type sources struct {
	apis    []*client.Client
	stores  []Store
	timeout time.Duration
	within  time.Duration // How long a source waits for its peers.
}

func (p *Ports) sources(timeout time.Duration) (s sources, err error) {
	s.timeout = timeout
	half := max(timeout/2, time.Nanosecond) // A peer that hangs must not cost the whole answer.
	s.within = min(half, time.Second)
	s.apis, s.stores, err = p.Open()
	return s, err
}

// statuses returns an answer for each source. Those that other processes have given through a source follow.
func (s sources) statuses(ctx context.Context) []answer[client.Status] {
	heard := s.askStores(ctx, s.within)
	if len(s.apis) > 0 {
		heard = askAll(ctx, s.apis, s.timeout, func(c *client.Client, ctx context.Context) (told, error) {
			return askAPI(ctx, c, s.within)
		})
	}
	var answers []answer[client.Status]
	for _, h := range heard {
		answers = append(answers, ownWord(h))
	}
	first := slices.IndexFunc(answers, func(a answer[client.Status]) bool { return a.err == nil })
	for i, h := range heard {
		a := answers[i]
		// A liar could speak for all.
		if a.err == nil && a.value.Byzantine == nil && a.value.Cluster == answers[first].value.Cluster {
			answers = addOthers(answers, a.value, h.value.others)
		}
	}
	return answers
}

// readiness asks each source whether it is ready.
func (s sources) readiness(ctx context.Context) []answer[string] {
	if len(s.apis) > 0 {
		return askAll(ctx, s.apis, s.timeout,
			func(c *client.Client, ctx context.Context) (string, error) { return ready, c.Ready(ctx) })
	}
	var answers []answer[string]
	for _, h := range s.askStores(ctx, 0) {
		a := ownWord(h)
		if a.err == nil && !a.value.Ready {
			a.err = fmt.Errorf("%s is not ready: %s", a.url, a.value.Problem)
		}
		answers = append(answers, answer[string]{url: a.url, value: ready, err: a.err})
	}
	return answers
}

// mostStatusBytes bounds a status with those of the peers. JSON may decode to a hundred times its size.
const mostStatusBytes = 1 << 20

func askAPI(ctx context.Context, c *client.Client, within time.Duration) (t told, err error) {
	if err := c.Call(ctx, http.MethodGet, "/v1/status?others="+within.String(), nil, &t.own); err != nil {
		return t, err
	}
	if len(t.own) > mostStatusBytes {
		return t, notAStatus(c.BaseURL(), fmt.Errorf("%d bytes", len(t.own)))
	}
	var fields map[string]json.RawMessage
	if json.Unmarshal(t.own, &fields) == nil && fields["others"] != nil {
		err = json.Unmarshal(fields["others"], &t.others)
		delete(fields, "others")
		t.own, _ = json.Marshal(fields) // They were just decoded.
	}
	return t, err
}

func notAStatus(url string, came error) error {
	return &client.AnswerError{URL: url, Came: came.Error(), Expected: "the status of a process"}
}

func (s sources) askStores(ctx context.Context, within time.Duration) []answer[told] {
	answers := make([]answer[told], len(s.stores))
	errs := lookup.Among(ctx, len(s.stores), s.timeout, func(ctx context.Context, i int) error {
		limited, cancel := lookup.WithTimeout(ctx, s.timeout)
		defer cancel()
		own, others, err := s.stores[i].Status(limited, s.stores[i].Address, within)
		if err != nil && limited.Err() != nil && ctx.Err() == nil {
			return fmt.Errorf("nothing within %v", s.timeout)
		}
		answers[i].value = told{own: []byte(own), others: map[string]json.RawMessage{}}
		for p, status := range others {
			answers[i].value.others[p] = []byte(status)
		}
		return err
	})
	for i, err := range errs {
		answers[i].url = s.stores[i].URL
		if err != nil {
			answers[i].err = fmt.Errorf("%s: %w", answers[i].url, err)
		}
	}
	return answers
}

// ownWord returns what a source has said about itself.
func ownWord(h answer[told]) answer[client.Status] {
	a := answer[client.Status]{url: h.url, err: h.err}
	if a.err != nil {
		return a
	}
	s, err := decodeStatus(h.value.own)
	if err != nil {
		a.err = notAStatus(h.url, err)
		return a
	}
	a.value = s
	return a
}

func decodeStatus(raw json.RawMessage) (client.Status, error) {
	s := client.Status{Raw: raw}
	if err := json.Unmarshal(raw, &s); err != nil {
		return s, err
	}
	if s.Process == 0 {
		return s, fmt.Errorf("%.80q", raw)
	}
	return s, nil
}

// addOthers adds the answers that have come through a process, unless their senders have answered already.
func addOthers(
	answers []answer[client.Status], through client.Status, others map[string]json.RawMessage,
) []answer[client.Status] {
	for _, number := range slices.Sorted(maps.Keys(others)) {
		s, err := decodeStatus(others[number])
		known := slices.ContainsFunc(answers, func(a answer[client.Status]) bool {
			return a.value.Process == s.Process && a.value.Cluster == s.Cluster
		})
		itself := number == fmt.Sprintf("%d", s.Process) && s.Cluster == through.Cluster
		if err == nil && itself && !known {
			answers = append(answers, answer[client.Status]{value: s, through: through.Process})
		}
	}
	return answers
}
