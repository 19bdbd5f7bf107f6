package machine_test

import (
	"reflect"
	"runtime"
	"strings"
	"testing"

	"paxon/machine/internal/dialect"
)

// inFormat1 lets the helpers write format 1 during a test, as they do while a replica is open.
func inFormat1(t *testing.T) {
	t.Helper()
	t.Cleanup(dialect.OpenReplica())
}

func TestWhatHoldsInBothFormatsHoldsInFormat1(t *testing.T) {
	inFormat1(t)
	for _, test := range []func(*testing.T){
		TestAChangeOfSharedBytesFailsOneImage,
		TestAChangeThatLosesNoValueOpens,
		TestADrawnChangeOfATypeOpensOrIsRefused,
		TestAFewBytesMayChangeUnderAnImage,
		TestAStateInManyMapsIsNotCopiedWhole,
		TestAStructWithoutNamesHasOneImage,
		TestATimeKeepsItsZone,
		TestAZoneFollowsItsFieldIntoTheNextBuild,
		TestAnExportedLockHidesNoLoss,
		TestAnImageCopiesNoBytes,
		TestAnImageKeepsTheTextOfAnError,
		TestBytesThatChangeBackDoNotGetIntoAnImage,
		TestMethodsOfThePointerEncodeAValue,
		TestOddValuesThatComeBackAreNotRefused,
		TestOtherValuesKeepTheirImages,
		TestRepeatedNamesThatLoseNothingKeepTheirImages,
		TestRestoreMapTakesNoByteBeyondItsImage,
		TestSharedBytesMayBeReplacedOrExtended,
		TestSlicesMayChangeUnderAnImage,
		TestTheAdvisedTagKeepsAReleasedImage,
		TestUnexportedFieldsWithoutALossAreSpared,
	} {
		_, name, _ := strings.Cut(runtime.FuncForPC(reflect.ValueOf(test).Pointer()).Name(), ".")
		t.Run(name, test)
	}
}
