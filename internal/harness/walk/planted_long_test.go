//go:build long

package walk

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/tob"
)

// breaks requires that a scene breaks a property, with a log and with registers.
func breaks(t *testing.T, want Property, scene func(o *operator)) {
	t.Helper()
	for _, subject := range []Subject{Store, Registers} {
		_, f := play(t, Setting{Subject: subject, Founders: 3}, func(o *operator) (Step, bool) {
			scene(o)
			return Step{}, false
		})
		require.NotNil(t, f, subject)
		require.Equal(t, want, f.Property, "%s: %v", subject, f)
		t.Logf("%s: %v", subject, f)
	}
}

func TestABurstNoticesADiskThatIsSlowerThanItsRate(t *testing.T) {
	breaks(t, Drains, func(o *operator) {
		o.throttle(0)
		for _, h := range o.all() {
			o.cluster.LimitDisk(h.id, slowRate/8)
		}
		o.burden(Step{Do: Burst, N: 6})
	})
}

func TestADegradeNoticesALateWrite(t *testing.T) {
	breaks(t, Prompt, func(o *operator) {
		s := Step{Do: Degrade, N: 1, Fsync: 100 * time.Millisecond}
		time.AfterFunc(linkDelay, func() { o.delayFsyncs(s, 20*s.Fsync) })
		o.degrade(s)
	})
}

func TestADegradeNoticesAnEventLoopThatWaits(t *testing.T) {
	breaks(t, Awake, func(o *operator) {
		s := Step{Do: Degrade, N: 1, Fsync: time.Second}
		block := func() { <-time.After(2 * s.Fsync) }
		if a, is := o.hosts[3].program.(acceptor); is {
			tooLong := strings.Repeat("k", caspaxos.DefaultLimits().Key+1)
			require.NoError(t, a.Submit(o.t.Context(), tooLong, nil, func(caspaxos.Outcome) { block() }))
		} else {
			o.hosts[3].program.Node().Post(block)
		}
		o.degrade(s)
	})
}

func TestClientsNoticeAProcessThatIsCutOff(t *testing.T) {
	breaks(t, Unhindered, func(o *operator) {
		cut := func() {
			o.cluster.Isolate(3)
			<-time.After(glance)
		}
		if r, is := o.rules.(registerRules); is {
			r.unhindered(0, cut)
		} else {
			o.underLoad(o.hosts[3], 1, 0, cut)
		}
	})
}

func TestALoadNoticesAProcessThatIsNoLongerReady(t *testing.T) {
	breaks(t, Ready, func(o *operator) {
		cut := func() {
			o.cluster.Isolate(3)
			<-time.After(fullTime)
		}
		if r, is := o.rules.(registerRules); is {
			demand(Ready, o.beside(o.serving(), heartbeat, r.unready, cut), "without a fault")
		} else {
			o.staysReady(cut)
		}
	})
}

func TestABackupMustHaveEachAcknowledgedWrite(t *testing.T) {
	breaks(t, OneOrder, func(o *operator) {
		if o.Subject == Registers {
			o.cold["lost"] = "lost"
		} else {
			o.ledger.acknowledge(tob.Position{Instance: 1}, "lost")
		}
		o.takeBackup(o.hosts[1], patience)
	})
}

func TestARestoredClusterMustCountOn(t *testing.T) {
	breaks(t, Continues, func(o *operator) {
		o.numbers.see("version", math.MaxUint64)
		o.take(Step{Do: Backup, P: 1})
		o.take(Step{Do: Restore, N: 1})
	})
}
