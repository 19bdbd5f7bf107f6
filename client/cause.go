package client

import (
	"context"
	"errors"
	"io"

	"paxon/internal/wait"
)

// requestError returns the error of a request without an answer, from that of package net/http.
func requestError(ctx context.Context, err error) error {
	if wait.Ended(ctx, err) {
		return ownError(ctx, err) // A failure of TLS in the cause is that of another request.
	}
	return asTLSError(err)
}

// ownError applies wait.Cause to an error of package net/http, which hands on the cause of ctx as it is.
func ownError(ctx context.Context, err error) error {
	if !wait.Ended(ctx, err) {
		return err
	}
	if foreign, ok := errors.AsType[*wait.ForeignError](wait.Cause(ctx)); ok {
		return foreign
	}
	return err
}

// ownBody is the body of a response, with the errors of ownError.
type ownBody struct {
	io.ReadCloser
	ctx context.Context
}

func (b ownBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	return n, ownError(b.ctx, err)
}
