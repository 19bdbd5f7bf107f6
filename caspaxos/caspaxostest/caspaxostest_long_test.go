//go:build long

package caspaxostest_test

import (
	"testing"
)

func TestOurs(t *testing.T) { ours(t, 500) }
