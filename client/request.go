package client

import (
	"context"
	"encoding/json"
	"io"
	"net/http"

	"paxon/internal/redact"
)

// Call makes a request to any route, such as one that this package has no method for. The path may have a
// query. The body is the JSON of request, and the JSON of the response is decoded into answer. Both may be
// nil. The error is that of json.Marshal, or one of those of NewClient.
func (c *Client) Call(ctx context.Context, method, path string, request, answer any) error {
	if request == nil {
		return c.call(ctx, method, path, nil, nil, answer)
	}
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	return c.call(ctx, method, path, http.Header{"Content-Type": {"application/json"}}, body, answer)
}

// Do is Call for bodies that are not JSON. Header and body may be nil. It returns only a response with the
// status 200, whose body the caller must close. The error is one of those of NewClient. As in net/http, the
// body of the request may still be read after an early answer.
func (c *Client) Do(
	ctx context.Context, method, path string, header http.Header, body io.Reader,
) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, method, c.target+path, body)
	if err != nil {
		return nil, &AddressError{c.base, redact.Text(err.Error())}
	}
	if header != nil {
		request.Header = header.Clone()
	}
	return c.do(request)
}
