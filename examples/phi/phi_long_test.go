//go:build long

package phi_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/omega/omegatest"
)

func TestSuite(t *testing.T) { omegatest.Run(t, factory, conformance.CrashRecovery()) }

func TestSeeds(t *testing.T) { require.Nil(t, violation(variant(t), 300)) }
