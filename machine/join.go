package machine

import (
	"context"
	"errors"
	"strings"

	"paxon/node"
)

// enroll returns the configuration of the process, with the number that a join gives. Origin names the backup
// on which the cluster has begun, if there is one. A newcomer learns that from the name of the cluster's
// variant. It then begins without a state, and fetches an image.
func (h *host) enroll() (c node.Config, origin string, err error) {
	if origin, err = readOrigin(h.config.Node); err != nil {
		return c, "", err
	}
	if err := h.nodeConfig(origin).CheckJoinPort(); err != nil {
		return c, "", err
	}
	c, err = h.nodeConfig(origin).Enroll(context.Background())
	other, differs := errors.AsType[*node.VariantError](err)
	if !differs || origin != "" || h.plain {
		return c, origin, err
	}
	origin, restored := strings.CutPrefix(other.Cluster, h.config.name("")+originKey)
	if !restored || origin == "" {
		return c, "", err
	}
	if err := writeOrigin(h.config.Node, origin); err != nil {
		return c, "", err
	}
	c, err = h.nodeConfig(origin).Enroll(context.Background())
	return c, origin, err
}
