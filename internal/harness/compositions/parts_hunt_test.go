//go:build hunt

package compositions_test

import (
	"testing"
)

func TestTheLawOfPartsInMoreRuns(t *testing.T) {
	holdToTheLaw(t, append(places(), place{"zaudit", -1, false}, place{"audit", 1, false}), 1, 0, 2, 5, 13)
}
