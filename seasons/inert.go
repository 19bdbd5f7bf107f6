package seasons

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// inertHost is a host for constructors alone. It has nothing stored, sends nothing, and never calls back.
func inertHost(self process.ID, all []process.ID) Host {
	h := inert{self, all}
	return Host{
		Net: h, Incarnation: 1, Clock: h, Store: h, Disks: inertDisks{}, History: inertHistory{},
		Signer:         struct{ process.Signer }{},
		Configurations: tob.Founding(self, tob.Homeless(all), DefaultOptions().Limits),
	}
}

func inertLinks[M any](h Host) retransmit.Net[M] {
	return retransmit.Over[M](links(h, h.Options.Retransmit), h.Net)
}

type (
	inert struct {
		self process.ID
		all  []process.ID
	}
	inertDisks   struct{ process.Disks[register.Copy] }
	inertHistory struct{ tob.History }
)

func (h inert) Self() process.ID                                      { return h.self }
func (h inert) All() []process.ID                                     { return h.all }
func (inert) Send(process.ID, retransmit.Packet)                      {}
func (inert) After(time.Duration, func()) (cancel func())             { return func() {} }
func (inert) Now() time.Duration                                      { return 0 }
func (inert) Put(process.Space, uint64, process.Record, func())       {}
func (inert) Forget(process.Space, uint64)                            {}
func (inert) Stored(process.Space, func(uint64, process.Record) bool) {}

func (inertDisks) Count() int { return 3 }

func (inertHistory) Bounds() (first, next register.Instance)                                { return 1, 1 }
func (inertHistory) Stored(register.Instance, func(register.Instance, register.Value) bool) {}
