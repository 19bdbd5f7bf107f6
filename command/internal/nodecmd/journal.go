package nodecmd

import (
	"context"
	"errors"
	"net"
	"net/http"

	"paxon/internal/journal"
	"paxon/node"
)

// runJournal runs the process with the state machine of "paxon torture --machine".
func (n Node) runJournal(ctx context.Context, config node.Config, listener net.Listener) error {
	replica, err := journal.Open(config, n.Journal, n.SmallLimits)
	if err != nil {
		return errors.Join(err, listener.Close())
	}
	server := &http.Server{Handler: replica}
	go func() { _ = server.Serve(listener) }() // The torture reports a server that stays silent.
	if err := await(ctx, config.Logger, replica.Done()); err != nil {
		return err
	}
	return errors.Join(replica.Close(), server.Close())
}
