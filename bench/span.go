package bench

import (
	"context"
	"slices"
	"time"

	"paxon/process"
)

// aligned reports whether the measured time begins and ends with a burst of answers (B2). A closed loop gets
// its answers in bursts, and a fixed time would hold one burst more or less, depending on where it begins.
// An open loop has its own pace. After a fault, a crash or a lie, no answer may come for a long time.
func (c *cluster) aligned() bool {
	undisturbed := c.setting.Fault == "" && c.run.Kill == nil && c.run.Lie == nil
	return c.setting.Rate == 0 && undisturbed
}

// begin begins the measured time. The processes without a load begin first, so that their costs cover all
// messages that the loads count. An aligned load counts from its last answer, so the costs begin just after
// a burst.
func (c *cluster) begin(ctx context.Context, at []process.ID) (map[*remote]reply, error) {
	asked := request{Do: doBegin, Profile: c.run.Profiles != "", Slice: c.run.Timeline}
	loaded, others := c.byLoad(at)
	if c.aligned() {
		await := request{Do: doCount, Answered: true}
		if _, err := askAll(ctx, "a delivery", 2*c.setting.drainTime(), loaded, await); err != nil {
			return nil, err
		}
	}
	found := map[*remote]reply{}
	for _, group := range [][]*remote{others, loaded} {
		replies, err := askAll(ctx, "the begin", 0, group, asked)
		if err != nil {
			return nil, err
		}
		for i, r := range replies {
			found[group[i]] = r
		}
	}
	return found, nil
}

// end ends the measured time. A load may still wait for its one whole broadcast (B2), so the processes
// without a load tell their costs again afterwards.
func (c *cluster) end(ctx context.Context, at []process.ID, extra time.Duration) (map[*remote]reply, error) {
	found, err := c.every(ctx, "a delivery", extra, request{Do: doEnd})
	if err != nil {
		return nil, err
	}
	_, others := c.byLoad(at)
	costs, err := askAll(ctx, "the costs", 0, others, request{Do: doCount})
	for i, later := range costs {
		ended := found[others[i]]
		ended.Used = later.Used
		found[others[i]] = ended
	}
	return found, err
}

// byLoad divides the processes of the operating system into those with a load and the others.
func (c *cluster) byLoad(at []process.ID) (loaded, others []*remote) {
	if c.client != nil {
		return []*remote{c.client}, c.alive()
	}
	broadcasts := func(id process.ID) bool { return slices.Contains(at, id) }
	for _, r := range c.alive() {
		if slices.ContainsFunc(r.nodes, broadcasts) {
			loaded = append(loaded, r)
		} else {
			others = append(others, r)
		}
	}
	return loaded, others
}
