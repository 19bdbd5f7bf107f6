//go:build long

package storage

import "testing"

func TestTornAndGarbledForcesWithManySeeds(t *testing.T) { tornAndGarbled(t, 20) }
