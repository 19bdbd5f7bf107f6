package node

import (
	"context"
	"errors"
	"net/http"
	"net/url"

	"github.com/sirupsen/logrus"

	"paxon/client"
	"paxon/internal/lookup"
	"paxon/node/secure"
)

// checkVia returns a *ConfigError unless each of Via is a URL that the credentials fit. It reads no file.
func (j Joining) checkVia() error {
	for _, via := range j.Via {
		c, err := client.NewWith(via, client.Options{Token: j.Token})
		if err != nil {
			return AtKey("joining: via", err)
		}
		c.Close()
		if u, _ := url.Parse(via); !j.TLS.IsZero() && u.Scheme != "https" {
			return &ConfigError{
				Key: "joining: via", Came: c.BaseURL(), Expected: "https://, since there is tls",
			}
		}
	}
	return nil
}

// asker returns Ask, or a function that asks the next one of Via after each failure. Each request has
// askTime. End closes the connections. The error is a *ConfigError.
func (j Joining) asker(log logrus.FieldLogger) (ask asker, end func(), err error) {
	if j.Ask != nil {
		return j.askOwn, func() {}, nil
	}
	members, err := j.clients(log)
	if err != nil {
		return nil, nil, err
	}
	probe := func(ctx context.Context, at int) error { return members[at].Ready(ctx) }
	next := 0
	ask = func(ctx context.Context, a Applicant) (t Ticket, err error) {
		round := lookup.NewRound(len(members), next, probe)
		next, err = round.Ask(ctx, func(ctx context.Context, at int) error {
			ctx, cancel := lookup.WithTimeout(ctx, askTime)
			defer cancel()
			return members[at].Call(ctx, http.MethodPost, "/v1/join", a, &t)
		})
		if err != nil {
			next++
		}
		return t, finalOr(err)
	}
	return ask, func() {
		for _, c := range members {
			c.Close()
		}
	}, nil
}

// askOwn calls Ask, and gives it askTime.
func (j Joining) askOwn(ctx context.Context, a Applicant) (Ticket, error) {
	ctx, cancel := lookup.WithTimeout(ctx, askTime)
	defer cancel()
	return j.Ask(ctx, a)
}

// clients reads the credentials, and returns a client for each of Via. The error is a *ConfigError.
func (j Joining) clients(log logrus.FieldLogger) (all []*client.Client, err error) {
	o := client.Options{Token: j.Token}
	if j.TokenFile != "" {
		if o.Token, err = secure.ReadSecret(j.TokenFile); err != nil {
			return nil, AtKey("joining: tokenFile", err)
		}
	}
	for _, via := range j.Via {
		if u, err := url.Parse(via); err == nil && !j.TLS.IsZero() {
			if o.TLS, err = j.TLS.Client(u.Hostname(), log); err != nil {
				return nil, AtKey("joining: tls", err)
			}
		}
		c, err := client.NewWith(via, o)
		if err != nil {
			return nil, AtKey("joining: via", err)
		}
		all = append(all, c)
	}
	return all, nil
}

// finalOr returns the error of a request as a *ConfigError, unless it may pass.
func finalOr(err error) error {
	if err == nil || client.Retryable(err) {
		return err
	}
	wrong := &ConfigError{Key: "joining", Came: err.Error(), Err: err}
	refused, _ := errors.AsType[*client.RefusedError](err)
	switch {
	case refused == nil:
	case refused.Code == http.StatusNotFound:
		wrong.Came = refused.URL + " has no route /v1/join"
		wrong.Expected = `the API of a member with a build that has joins: upgrade all members, or use ` +
			`"paxon members add"`
	case refused.Code == http.StatusUnauthorized:
		wrong.Came += ": see token and tokenFile"
	}
	return wrong
}
