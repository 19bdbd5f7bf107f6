//go:build long

package omegatest_test

import (
	"testing"

	"paxon/conformance"
	"paxon/omega/omegatest"
	"paxon/omega/omegatest/broken"
	"paxon/seasons/catalog"
)

func TestSound(t *testing.T) { variantsConform(t, catalog.Variants()[2:]) }

func TestBroken(t *testing.T) { partsFail(t, broken.Parts()[2:]) }

func TestSoundAtLength(t *testing.T) {
	for _, a := range []conformance.Assumptions{conformance.CrashRecovery(), conformance.Votes()} {
		a.Lags = true
		omegatest.Run(t, broken.Sound, a)
	}
}
