package services

import (
	"paxon/internal/inquiry"
	"paxon/internal/lasting"
	"paxon/internal/logqueue"
	"paxon/process"
	"paxon/tob"
)

// FeatureTypedImages says that a build reads format 2 of machine.StructImage and machine.MapImage.
const FeatureTypedImages = "typed-images"

// Set belongs to one start of a process. Each service is safe for concurrent use.
type Set struct {
	Lines     *logqueue.Queue // The lines that wait for the log.
	Warnings  *lasting.Board  // The warnings that still hold.
	Inquiries *inquiry.Desk   // Asks the peers for their status, and answers them.
	// ErrorOf returns what Broadcast returns for the outcome of a payload of that size. Only a Node has it.
	// It panics for Pending and Full, which end no broadcast.
	ErrorOf func(o tob.Outcome, size int) error
	// Knows says whether a peer had a feature at its last greeting, and whether there was one. Only a Node
	// has it.
	Knows func(p process.ID, feature string) (knows, met bool)
	// Epochs returns the number of the latest configuration here, and the highest one that a greeting has
	// told of. Only a Node has it.
	Epochs func() (own, told uint64)
}
