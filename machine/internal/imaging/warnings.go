package imaging

import (
	"io"
	"sync"

	"github.com/sirupsen/logrus"
)

// warner is the writer that a replica gives to an Image, so that MapImage finds the log.
type warner struct {
	io.Writer
	log    logrus.FieldLogger
	warned *sync.Map
}

// Warning returns a writer to w, whose images log each of their warnings once. Warned has those so far.
func Warning(w io.Writer, log logrus.FieldLogger, warned *sync.Map) io.Writer {
	return warner{w, log, warned}
}

// warnedAnywhere is for all other writers, as when a machine compresses its image.
var warnedAnywhere sync.Map //nolint:gochecknoglobals // MapImage has no receiver.

func warn(w io.Writer, warnings []string) {
	to, is := w.(warner)
	if !is {
		to = warner{w, logrus.StandardLogger(), &warnedAnywhere}
	}
	for _, text := range warnings {
		if _, again := to.warned.LoadOrStore(text, nil); !again {
			to.log.Warn("MapImage: " + text)
		}
	}
}
