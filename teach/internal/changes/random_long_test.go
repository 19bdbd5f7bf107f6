//go:build long

package changes_test

import "testing"

func TestManySoundRunsRaiseNoAlarm(t *testing.T) { soundRunsRaiseNoAlarm(t, 200) }

func TestAllVerdictsOfTheGalleryAreReadable(t *testing.T) { allVerdictsAreReadable(t, 15) }
