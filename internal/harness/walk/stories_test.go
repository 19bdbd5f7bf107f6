package walk

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// story requires that all steps are possible with each subject, and that no property breaks.
func story(t *testing.T, s Setting, subjects []Subject, steps ...Step) {
	t.Helper()
	for _, s.Subject = range subjects {
		t.Run(string(s.Subject), func(t *testing.T) {
			played, failure := Script{s, steps}.Play(t)
			if failure != nil {
				t.Fatalf("%v\n%v\n\n%s", failure, played, failure.Details)
			}
			require.Equal(t, steps, played.Steps)
		})
	}
}

var (
	everything = []Subject{Broadcast, Machine, Store}
	withState  = []Subject{Machine, Store}
)

func TestANewcomerOfARestoredClusterHasTheFoundersOrder(t *testing.T) {
	story(t, Setting{Founders: 3}, everything,
		Step{Do: Backup, P: 1}, Step{Do: Restore, N: 1}, Step{Do: Add, P: 2})
}

func TestAllProcessesMoveAfterAReplacement(t *testing.T) {
	story(t, Setting{Founders: 2}, everything, Step{Do: Replace, P: 2, Q: 3}, Step{Do: MoveAll})
}

func TestAProcessFindsAMemberThatHasMovedInItsAbsence(t *testing.T) {
	story(t, Setting{Founders: 2}, everything,
		Step{Do: Add, P: 3}, Step{Do: Kill, P: 1}, Step{Do: Move, P: 3, N: 1}, Step{Do: Kill, P: 2},
		Step{Do: Start, P: 1})
}

func TestAMistypedAddressTakesNoServiceAway(t *testing.T) {
	story(t, Setting{Founders: 2}, everything, Step{Do: Mistype, P: 2}, Step{Do: Announce, P: 2})
}

func TestARemovalWaitsBesideAMemberThatIsLeftBehind(t *testing.T) {
	story(t, Setting{Founders: 3, Retain: true}, []Subject{Broadcast},
		Step{Do: Kill, P: 1}, Step{Do: Flood}, Step{Do: Start, P: 1}, Step{Do: Remove, P: 2})
}

func TestARemovalWaitsBesideAMemberThatHasJustDied(t *testing.T) {
	story(t, Setting{Founders: 3}, everything, Step{Do: PowerCut, P: 3}, Step{Do: Remove, P: 2})
}

func TestTheOnlyStateOutlivesTheRemovalOfItsProcess(t *testing.T) {
	story(t, Setting{Founders: 2, Retain: true}, withState,
		Step{Do: Flood}, Step{Do: Empty, P: 2, Haste: time.Millisecond}, Step{Do: Remove, P: 1})
}

func TestAReplacementThatIsGivenUpKeepsTheOldMember(t *testing.T) {
	for _, giveUp := range []Step{{Do: Remove, P: 4}, {Do: Cancel}} {
		story(t, Setting{Founders: 3}, everything, Step{Do: Replace, P: 3, Q: 4, N: Late}, giveUp)
	}
}

func TestARemovalCompletesNoOtherThatWaits(t *testing.T) {
	story(t, Setting{Founders: 3}, everything,
		Step{Do: Kill, P: 3}, Step{Do: Remove, P: 2}, Step{Do: Remove, P: 3})
}

func TestAMajorityOfTheNewMembersServesAfterACrashOfAll(t *testing.T) {
	for _, crash := range []Kind{Kill, PowerCut} {
		story(t, Setting{Founders: 4}, everything,
			Step{Do: Lose, P: 1}, Step{Do: Add, P: 5}, Step{Do: Lose, P: 3}, Step{Do: crash})
	}
}

func TestAProcessLeadsThatHasJustRestarted(t *testing.T) {
	story(t, Setting{Founders: 2}, withState, Step{Do: Empty, P: 2}, Step{Do: Lead, P: 2})
	story(t, Setting{Founders: 2}, everything,
		Step{Do: Stop, P: 2}, Step{Do: Start, P: 2}, Step{Do: Lead, P: 2})
}

// The FAREWELL of the second command leaves while the connection to the newcomer is not yet made.
func TestANewcomerStopsThatIsGivenUpWhileItConnects(t *testing.T) {
	for haste := range 8 {
		story(t, Setting{Founders: 1}, []Subject{Broadcast, Machine},
			Step{Do: Replace, P: 1, Q: 2, Haste: time.Duration(haste+1) * linkDelay / 2}, Step{Do: Cancel})
	}
}

func TestAProcessKnowsThatItIsLeftBehindByStrangers(t *testing.T) {
	story(t, Setting{Founders: 3, Retain: true}, []Subject{Broadcast},
		Step{Do: Kill, P: 1}, Step{Do: Replace, P: 2, Q: 4}, Step{Do: Replace, P: 3, Q: 5}, Step{Do: Flood})
}

func TestAProcessKnowsThatItIsLeftBehindThoughAPeerNeverAnswered(t *testing.T) {
	story(t, Setting{Founders: 3, Retain: true}, []Subject{Broadcast},
		Step{Do: Kill, P: 1}, Step{Do: Flood}, Step{Do: PowerCut},
		Step{Do: Start, P: 1}, Step{Do: Start, P: 2}, Step{Do: Start, P: 3}, Step{Do: Kill, P: 3})
}

func TestAnAddressIsAnnouncedThatAnotherMemberHasLeft(t *testing.T) {
	story(t, Setting{Founders: 2}, []Subject{Broadcast},
		Step{Do: Add, P: 3}, Step{Do: Add, P: 4}, Step{Do: MoveAll, N: 1},
		Step{Do: Announce, P: 4, At: 3}, Step{Do: Announce, P: 3, At: 4})
}

func TestAReplacementGetsAnotherNewcomer(t *testing.T) {
	story(t, Setting{Founders: 3}, everything,
		Step{Do: Replace, P: 3, Q: 4, N: Late}, Step{Do: Replace, P: 4, Q: 5})
}

func TestTheOtherNewcomerOfAChangeThatIsGivenUpStays(t *testing.T) {
	story(t, Setting{Founders: 2}, everything,
		Step{Do: ReplaceAll, Q: 3, N: Late}, Step{Do: Remove, P: 3}, Step{Do: Add, P: 4, N: Known})
}

func TestAWholeClusterMovesWhileAClientWrites(t *testing.T) {
	story(t, Setting{Founders: 3, Retain: true}, everything,
		Step{Do: Flood}, Step{Do: ReplaceAll, Q: 4, Busy: linkDelay}, Step{Do: PowerCut, Busy: 5 * linkDelay})
}

// The named client of the first restored cluster goes on in the second one.
func TestTwoRestoresOfOneBackupShareNoClient(t *testing.T) {
	story(t, Setting{Founders: 3}, []Subject{Broadcast},
		Step{Do: Backup, P: 1}, Step{Do: Restore, N: 1}, Step{Do: Add, P: 2}, Step{Do: Restore, N: 3})
}

// The first backup is restored twice. The last one is of a restored cluster.
func TestRepeatedRestoresContinueAboveAllNumbers(t *testing.T) {
	steps := []Step{
		{Do: Backup, P: 1}, {Do: Restore, N: 1}, {Do: Restore, N: 1}, {Do: Backup, P: 1}, {Do: Restore, N: 1},
	}
	story(t, tended(1), withState, steps...)
	story(t, Setting{Founders: 1}, []Subject{Registers}, append(steps, Step{Do: Add, P: 2})...)
}

// p1 hears the newcomer once, and never learns of its removal.
func TestAStrangerThatHasLeftGivesNoHopeOfCatchingUp(t *testing.T) {
	story(t, Setting{Founders: 3, Retain: true}, []Subject{Broadcast},
		Step{Do: Kill, P: 1}, Step{Do: Flood}, Step{Do: Start, P: 1},
		Step{Do: Learn, P: 4, Haste: 6 * time.Millisecond}, Step{Do: Remove, P: 4})
}

func tended(founders int) Setting { return Setting{Founders: founders, Tended: true} }

var withJobs = []Subject{Machine}

func TestAClusterWithNamesGrowsOnABackup(t *testing.T) {
	story(t, tended(1), everything,
		Step{Do: Flood}, Step{Do: Backup, P: 1}, Step{Do: Restore, N: 1}, Step{Do: Join, Q: 2})
}

func TestAReplacementByANewcomerThatIsDownRemovesNobody(t *testing.T) {
	story(t, tended(3), everything, Step{Do: Join, Q: 4, Haste: linkDelay}, Step{Do: Kill, P: 4},
		Step{Do: Replace, P: 3, Q: 4, N: Known}, Step{Do: Wait})
}

func TestANewcomerStaysDuringASlowSnapshot(t *testing.T) {
	story(t, Setting{Founders: 1, Tended: true, Slow: true}, withJobs,
		Step{Do: Truncate}, Step{Do: Join, Q: 2})
}

func TestACutLinkRemovesNoMember(t *testing.T) {
	story(t, tended(3), everything,
		Step{Do: Join, Q: 4, N: AsSpare}, Step{Do: Cut, P: 1, Q: 2}, Step{Do: Wait})
}

func TestAPausedLeaderRemovesNoOtherMember(t *testing.T) {
	story(t, tended(3), everything, Step{Do: Join, Q: 4, N: AsSpare}, Step{Do: Pause, P: 1, Q: 4})
}

func TestATermLeavesAProcessThatCannotWork(t *testing.T) {
	for id := range process.ID(3) {
		other := (id+1)%3 + 1
		story(t, tended(3), withJobs,
			Step{Do: Block, P: other, Q: id + 1}, Step{Do: Cut, P: id + 1, Q: other})
	}
}

func TestANewcomerThatCannotRunGetsNoVote(t *testing.T) {
	story(t, tended(1), withJobs,
		Step{Do: Join, Q: 2, N: TooOld}, Step{Do: Truncate}, Step{Do: Join, Q: 3, N: Broken})
}

// It learns of its removal while Open restores its image.
func TestAReplacedProcessStopsDuringItsStart(t *testing.T) {
	story(t, tended(3), withJobs, Step{Do: Truncate}, Step{Do: Join, Q: 4, N: AsSpare}, Step{Do: Kill, P: 1},
		Step{Do: Start, P: 1})
}

// A non-voter can retire before the members change. Its command would then end without an answer.
func TestANonVoterThatRemovesItselfWithAMemberHearsOfBoth(t *testing.T) {
	story(t, Setting{Founders: 3}, everything,
		Step{Do: Learn, P: 5, N: Late}, Step{Do: Start, P: 5}, Step{Do: Remove, P: 2, Q: 5, At: 5})
}
