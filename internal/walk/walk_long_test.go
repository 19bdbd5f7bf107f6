//go:build long

package walk_test

import "testing"

func TestTheUsualWalks(t *testing.T) { walks(t, 1, usual) }

func TestWalksWithDamage(t *testing.T) { walks(t, 90, 10) }
