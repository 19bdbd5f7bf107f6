package api

import (
	"net/http"
	"testing"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node"
)

func TestTheLogLevelChanges(t *testing.T) {
	log, lines := logtest.NewNullLogger()
	n := openWith(t, func(c *node.Config) { c.Logger = log.WithField("program", "test") })
	require.JSONEq(t, `{"level":"info"}`, do(n, http.MethodGet, "/v1/log", "").Body.String())
	for _, change := range [][2]string{{"WARN\r\n", "warning"}, {`{"level":"debug"}`, "debug"}} {
		w := do(n, http.MethodPut, "/v1/log", change[0])
		require.JSONEq(t, `{"level":"`+change[1]+`"}`, w.Body.String())
		require.Equal(t, change[1], log.GetLevel().String())
		require.Equal(t, change[1], lines.LastEntry().Data["to"], "both directions are logged")
	}
	for _, body := range []string{"", "loud", `{"name":"info"}`} {
		w := do(n, http.MethodPut, "/v1/log", body)
		require.Equal(t, http.StatusBadRequest, w.Code)
		require.Contains(t, w.Body.String(), "expected trace, debug")
	}
	require.Equal(t, logrus.DebugLevel, log.GetLevel())
}
