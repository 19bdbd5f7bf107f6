//go:build long

package wire

import (
	"testing"
)

func TestByHandStrict(t *testing.T) { byHandStrict(t, 300) }

func TestByHandAsTheLibraries(t *testing.T) { byHandAsTheLibraries(t, 200) }
