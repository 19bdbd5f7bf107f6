//go:build long

package caspaxos_test

import (
	"testing"
)

func TestEveryStepMeets(t *testing.T) { stepsMeet(t, 7) }
