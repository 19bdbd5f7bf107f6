package service

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheOperatorGetsOnlyItsOwnPaths(t *testing.T) {
	routes := Routes{"POST /words": func(*http.Request) (any, error) { return 1, nil }}
	operator := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusTeapot)
	})
	for path, want := range map[string]int{
		"/words":     http.StatusMethodNotAllowed,
		"/unknown":   http.StatusNotFound,
		"/v1/backup": http.StatusTeapot,
		"/metrics":   http.StatusTeapot,
		"/readyz":    http.StatusTeapot,
	} {
		answer := httptest.NewRecorder()
		routes.handler(operator).ServeHTTP(answer, httptest.NewRequest(http.MethodGet, path, nil))
		require.Equal(t, want, answer.Code, path)
	}
}
