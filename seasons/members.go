package seasons

import (
	"fmt"
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// Members are the acceptors of the next instance to deliver: its members, and any auxiliaries that count.
// Without Configurations they are all processes.
func (h Host) Members() []process.ID {
	if h.Configurations == nil {
		return h.Net.All()
	}
	return h.Configurations.Current().Acceptors()
}

// configured is links whose All are the processes of the newest configuration.
type configured struct {
	process.Net[retransmit.Packet]
	configurations *tob.Configurations
}

func (n configured) All() []process.ID { return n.configurations.All() }

// Linked reports whether the host can send to a process. One that another process names may belong to a
// configuration that is not delivered here yet.
func (h Host) Linked(p process.ID) bool {
	if c, ok := h.Net.(configured); ok {
		return slices.Contains(c.Net.All(), p)
	}
	return slices.Contains(h.Net.All(), p)
}

// configure makes a host, its links and its registers follow the configurations.
func (v Variant) configure(h Host, links retransmit.Module) (Host, register.Config) {
	limits := h.Options.Limits
	if h.Configurations == nil {
		h.Configurations = tob.Founding(h.Net.Self(), tob.Homeless(h.Net.All()), limits)
	}
	c := h.Configurations
	h.Net = configured{h.Net, c}
	c.Subscribe(func() {
		for _, of := range []tob.Configuration{c.Current(), c.Latest()} {
			l := limits.With(of.Limits)
			links.Widen(RetransmitWindow(l) + v.Waiting(l))
		}
	})
	config := v.RegisterConfig(h.Net.All(), limits)
	config.Built = Meet[Reading](h).follow()
	if v.Roles == nil || v.Roles.Assisted() {
		config.Members, config.WindowOf = c.Acceptors, c.Window
	}
	return h, config
}

// roster makes omega.Hooks.Roster. Every heartbeat calls that, so it copies neither the variant nor the host.
func (v Variant) roster(h Host) func() omega.Roster {
	configurations, self, alone := h.Configurations, h.Net.Self(), v.alone()
	proposes := v.Roles.Proposes(self)
	return func() omega.Roster {
		c := configurations.Current()
		return omega.Roster{
			Voters: c.Acceptors(), Leads: proposes && c.MayLead(self, alone),
			Preferred: c.Leader.Process, PreferredEpoch: c.Leader.Incarnation,
		}
	}
}

// alone is tob.Editing.Alone.
func (v Variant) alone() bool { return v.Disks && !v.MajorityLeads }

func (v Variant) editing(h Host, o omega.Part) tob.Editing {
	e := tob.Editing{
		Fits: v.Fits, Enough: v.Enough, Alone: v.alone(), Incarnation: o.Epoch, Directory: h.Directory,
	}
	if list := h.TrustList(o); list != nil {
		e.Hears = list.Sources
	}
	return e
}

// Fits returns a *tob.EditError if the variant cannot run with a configuration that an edit has made. It
// checks the acceptors at the end of the change, with the auxiliaries among them.
func (v Variant) Fits(c tob.Configuration) error {
	if v.Fixed != "" {
		return &tob.EditError{
			Came:     fmt.Sprintf("an edit of a cluster of %s, where %s", v.Name, v.Fixed),
			Expected: "another variant: restore a backup as a new cluster",
		}
	}
	members := c.Goal()
	acceptors := tob.Configuration{Members: members, Auxiliaries: c.Auxiliaries}.Acceptors()
	err := v.checkEdit(acceptors)
	if err == nil && v.Quorums != nil {
		if err = v.Quorums.Check(acceptors); err == nil && v.Permission {
			err = v.Quorums.WritesMeet(acceptors)
		}
	}
	if err != nil {
		return &tob.EditError{
			Came: fmt.Sprintf("the members %v: %v", members, err), Expected: "members that fit " + v.Name,
		}
	}
	return nil
}
