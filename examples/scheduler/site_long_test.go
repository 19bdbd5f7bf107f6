//go:build long

package main

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/internal/trio/operator"
)

func TestJoinedAndUpgradedUnderLoadAndKills(t *testing.T) { newSite(t).joinAndUpgrade() }

func TestABackupRestoresTheTasks(t *testing.T) {
	old := newSite(t)
	old.start(0)
	old.runOnce("before")
	status, answer := old.call(0, "PUT", "/tasks/later?after=24h")
	require.Equal(t, http.StatusOK, status, answer)
	tasks := old.tasks()
	require.Len(t, tasks, 2)
	file, name := operator.Backup(t, old.addresses[0])
	old.children[0].Kill()

	s := newSite(t)
	operator.Restore(t, file, name, filepath.Join(s.dir, "0"))
	s.start(0, "-cluster", name)
	s.start(1)
	s.start(2)
	s.awaitMembers()
	want, err := json.Marshal(tasks)
	require.NoError(t, err)
	for p := range s.children {
		_, answer := s.call(p, "GET", "/tasks")
		require.JSONEq(t, string(want), answer)
	}
	s.runOnce("after")
	_, lines := s.counts()
	require.Equal(t, 1, lines, "SC1: the finished task does not run again")
}

// runOnce adds a task, and waits until it has run.
func (s *site) runOnce(name string) {
	status, answer := s.call(0, "PUT", "/tasks/"+name+"?after=1ms")
	require.Equal(s.t, http.StatusOK, status, answer)
	s.await(name, func() bool { return s.tasks()[name].Runs == 1 })
}
