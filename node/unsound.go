package node

import (
	"errors"

	"paxon/internal/lasting"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
)

// refusal makes a *ConfigError of an error of Variant.Check. An unsound variant is refused only for a new
// directory: an earlier release may have run it, and the data must stay within reach.
func refusal(err error, variant, dir string, options storage.Options) error {
	switch {
	case err == nil:
		return nil
	case !errors.Is(err, seasons.ErrUnsound):
		return &ConfigError{
			Key: "peers", Came: err.Error(), Expected: "as many as " + variant + " assumes", Err: err,
		}
	}
	if exists, _ := storage.Prepared(dir, options); exists {
		return nil
	}
	return &ConfigError{Key: "variant", Came: err.Error(), Err: err}
}

// warnIfUnsound logs an error of Variant.Check that has not kept the process from starting.
func (r *running) warnIfUnsound(err error) {
	if errors.Is(err, seasons.ErrUnsound) {
		const warning = "the variant is unsound: restore a backup as a cluster of another variant"
		r.log.WithError(err).Warn(warning)
		r.services.Warnings.Set(lasting.Variant, warning+": "+err.Error())
	}
}

// lastMembers are the members after the last edit, or else the peers. The event loop must not run yet.
func (n *Node) lastMembers() []process.ID {
	if latest := n.loop.parts.TOB().Configurations.Latest(); latest.Epoch > 0 {
		return latest.Goal()
	}
	return n.config.ids()
}
