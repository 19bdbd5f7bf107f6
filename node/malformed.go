package node

import (
	"math/bits"

	"github.com/sirupsen/logrus"

	"paxon/register"
	"paxon/tob"
)

// malformed logs decided values that are no batch. It belongs to the event loop.
type malformed struct {
	log   logrus.FieldLogger
	count uint64
}

// look follows the delivery of an instance. It logs the first such value, and each time that their number has
// doubled.
func (m *malformed) look(in register.Instance, t *tob.TOB) {
	before := m.count
	if m.count = t.Malformed(); bits.Len64(m.count) > bits.Len64(before) {
		m.log.WithFields(logrus.Fields{"instance": uint64(in), "count": m.count}).Error(
			"a decided value is no batch, and delivers nothing: check the builds and the hardware of all " +
				"processes, and who can reach their links")
	}
}
