//go:build long

package calls_test

import (
	"fmt"
	"testing"
	"testing/synctest"
)

func TestEachCallReportsItsOwnOutcome(t *testing.T) {
	for _, s := range subjects {
		for _, method := range blockingMethods(s.object) {
			t.Run(fmt.Sprintf("%T.%s", s.object, method), func(t *testing.T) {
				if s.overHTTP {
					s.cross(t, method, before, inFlight, inAnswer)
					return
				}
				synctest.Test(t, func(t *testing.T) { s.cross(t, method, before, inFlight) })
			})
		}
	}
}
