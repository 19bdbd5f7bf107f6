package untyped_test

import (
	"testing"

	"paxon/machine/internal/dialect"
)

// Package imaging writes format 1 while a replica is open.
func TestMain(m *testing.M) {
	defer dialect.OpenReplica()()
	m.Run()
}
