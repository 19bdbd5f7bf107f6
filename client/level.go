package client

import (
	"context"
	"net/http"
)

// logLevel is the JSON of /v1/log.
type logLevel struct {
	Level string `json:"level"`
}

// LogLevel returns the least severe level that the process logs. The error is one of those of NewClient.
func (c *Client) LogLevel(ctx context.Context) (string, error) {
	var answer logLevel
	err := c.known().Call(ctx, http.MethodGet, "/v1/log", nil, &answer)
	return answer.Level, err
}

// SetLogLevel changes the log level until the process restarts, and returns the level's full name. The error
// is one of those of NewClient.
func (c *Client) SetLogLevel(ctx context.Context, level string) (string, error) {
	var answer logLevel
	err := c.known().Call(ctx, http.MethodPut, "/v1/log", logLevel{level}, &answer)
	return answer.Level, err
}
