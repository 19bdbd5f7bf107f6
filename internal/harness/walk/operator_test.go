package walk

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// linger lets so much virtual time pass that the cluster may give a process up.
func linger() { <-time.After(replaceAfter) }

// lingering is a program whose Close waits, as for a slow disk.
type lingering struct{ program }

func (l lingering) Close() error {
	defer linger()
	return l.program.Close()
}

// The cluster may give up a process whose end takes long. OW7 must not blame it for that.
func TestAProcessIsSilentFromTheBeginningOfItsEnd(t *testing.T) {
	for name, end := range map[string]func(o *operator){
		"release":      func(o *operator) { o.hosts[1].release() },
		"stop":         func(o *operator) { o.stop(o.hosts[1]) },
		"small disks":  func(o *operator) { (&smallDisks{o: o}).stop() },
		"crash of two": func(o *operator) { o.crash(o.cluster.Kill, 2, 1) },
		"slow crash": func(o *operator) {
			slowly := func(ids ...process.ID) {
				o.cluster.Kill(ids...)
				linger()
			}
			o.crash(slowly, 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o := newOperator(t, Setting{Subject: Broadcast})
				o.found(2, nil)
				defer o.close()
				for _, h := range o.all() {
					h.program = lingering{h.program}
				}
				begun := time.Now()
				end(o)
				require.Equal(t, begun, o.hosts[1].faded)
			})
		})
	}
}
