package api

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"github.com/sirupsen/logrus"

	"paxon/internal/envelope"
)

// levelBytes is the longest body that names a log level.
const levelBytes = 256

func (h *handler) level(w http.ResponseWriter, _ *http.Request) {
	answer(w, http.StatusOK, envelope.Level{Level: h.services.Lines.Level().String()})
}

func (h *handler) setLevel(w http.ResponseWriter, r *http.Request) {
	level, err := levelOf(r)
	if err != nil {
		answerError(w, err)
		return
	}
	before := h.services.Lines.Level()
	h.services.Lines.SetLevel(level, func() {
		h.monitor.Log().WithFields(logrus.Fields{
			"from": before.String(), "to": level.String(), "client": r.RemoteAddr,
		}).Info("log level changed")
	})
	answer(w, http.StatusOK, envelope.Level{Level: level.String()})
}

// levelOf reads a body that is the name of a level, or an envelope.Level.
func levelOf(r *http.Request) (logrus.Level, error) {
	body, err := io.ReadAll(io.LimitReader(r.Body, levelBytes))
	if err != nil {
		return 0, malformed("the body cannot be read: %w", err)
	}
	var wanted envelope.Level
	if json.Unmarshal(body, &wanted) != nil || wanted.Level == "" {
		wanted.Level = strings.TrimSpace(string(body))
	}
	level, err := logrus.ParseLevel(wanted.Level)
	if err != nil {
		return 0, malformed("level %.40q: expected trace, debug, info, warning, error, fatal or panic",
			wanted.Level)
	}
	return level, nil
}
