package client

import (
	"context"
	"net/http"

	"paxon/internal/envelope"
)

// LogLevel returns the least severe level that the process logs. The error is one of those of NewClient.
func (c *Client) LogLevel(ctx context.Context) (string, error) {
	var answer envelope.Level
	err := c.known().Call(ctx, http.MethodGet, "/v1/log", nil, &answer)
	return answer.Level, err
}

// SetLogLevel changes the log level until the process restarts, and returns the level's full name. The error
// is one of those of NewClient.
func (c *Client) SetLogLevel(ctx context.Context, level string) (string, error) {
	var answer envelope.Level
	err := c.known().Call(ctx, http.MethodPut, "/v1/log", envelope.Level{Level: level}, &answer)
	return answer.Level, err
}
