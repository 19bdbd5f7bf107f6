//go:build long

package stories_test

import (
	"reflect"
	"testing"
	"testing/fstest"

	"paxon/internal/harness/sweep"
	"paxon/teach"
)

func TestExportedStoriesPlayTheSameTrace(t *testing.T) {
	for n, s := range all(t) {
		if !sweep.Takes(n, 4) {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			run, d, f := lastRun(t, s), &teach.Desk{}, folder()
			handle(t, d, teach.Request{Op: "load", Text: teach.Fragment(run.Link())})
			for _, file := range handle(t, d, teach.Request{Op: "export", Text: "story"}).Files {
				f[file.Name] = &fstest.MapFile{Data: []byte(file.Text)}
			}
			if again := lastRun(t, readOne(t, f)); !reflect.DeepEqual(again.Trace(), run.Trace()) {
				t.Errorf("the traces differ: the export ends at %d, the run at %d", again.At(), run.At())
			}
		})
	}
}
