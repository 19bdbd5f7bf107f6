package bench

import (
	"context"
	"runtime/metrics"
	"time"
)

// usage is what a process of the operating system has used since it began, with the nodes in it.
type usage struct {
	CPU        time.Duration `json:"cpu"`
	Allocs     uint64        `json:"allocs"` // Objects.
	Forces     uint64        `json:"forces"`
	WireBytes  uint64        `json:"wireBytes"`
	AllocBytes uint64        `json:"allocBytes"`
	Resident   uint64        `json:"resident"`   // Bytes, now
	PeakMemory uint64        `json:"peakMemory"` // and at most until now.
	Packets    uint64        `json:"packets"`
}

// plus is what both have used together.
func (u usage) plus(v usage) usage {
	return usage{
		u.CPU + v.CPU, u.Allocs + v.Allocs, u.Forces + v.Forces, u.WireBytes + v.WireBytes,
		u.AllocBytes + v.AllocBytes, u.Resident + v.Resident, u.PeakMemory + v.PeakMemory,
		u.Packets + v.Packets,
	}
}

// used asks the operating system and the Go runtime. Nodes are not asked.
func used() (usage, error) {
	samples := []metrics.Sample{
		{Name: "/gc/heap/allocs:objects"},
		{Name: "/gc/heap/tiny/allocs:objects"},
		{Name: "/gc/heap/allocs:bytes"},
	}
	metrics.Read(samples)
	u := usage{
		Allocs:     samples[0].Value.Uint64() + samples[1].Value.Uint64(),
		AllocBytes: samples[2].Value.Uint64(),
	}
	var err error
	u.CPU, u.Resident, u.PeakMemory, err = systemUsage()
	return u, err
}

// keepCosts asks a child what it has used. Call it before a fault that ends or freezes the child.
func (c *cluster) keepCosts(ctx context.Context, child *remote) error {
	r, err := askOne(ctx, "the costs", child, request{Do: doCount})
	c.lost[child] = r.Used
	return err
}

// lostCosts returns what those children have used that no longer count as alive. A liar and a process with
// dropped links still run, so they are asked now.
func (c *cluster) lostCosts(ctx context.Context) (map[*remote]usage, error) {
	for _, child := range c.children {
		if child.lies || child.crashed && c.setting.Fault == Drop {
			if err := c.keepCosts(ctx, child); err != nil {
				return nil, err
			}
		}
	}
	return c.lost, nil
}

// since is what was used between two moments; the peak is that of all times.
func (u usage) since(before usage) usage {
	u.CPU -= before.CPU
	u.Allocs -= before.Allocs
	u.Forces -= before.Forces
	u.WireBytes -= before.WireBytes
	u.Packets -= before.Packets
	u.AllocBytes -= before.AllocBytes
	return u
}
