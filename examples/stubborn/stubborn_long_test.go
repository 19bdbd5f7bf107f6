//go:build long

package stubborn_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/retransmit/retransmittest"
)

func TestSuite(t *testing.T) { retransmittest.Run(t, factory, conformance.CrashRecovery()) }

func TestSeeds(t *testing.T) { require.Nil(t, violation(variant(t), 300)) }
