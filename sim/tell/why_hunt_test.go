//go:build hunt

package tell_test

import (
	"testing"
)

func TestWhy(t *testing.T) { namesMistakes(t, func(name string) bool { return !frequent(name) }) }
