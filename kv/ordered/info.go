package ordered

import (
	"context"
	"fmt"
	"time"

	"paxon/kv"
)

// infoTime bounds how long Info waits for the process.
const infoTime = time.Second

// Info implements kv.Engine.
func (e *Engine) Info() []kv.Section {
	ctx, cancel := context.WithTimeout(context.Background(), infoTime)
	defer cancel()
	keys := kv.Section{Name: kv.Keyspace, Fields: []kv.Field{field(kv.KeyspaceKeys, e.state.Len())}}
	n, err := e.Node().Status(ctx)
	if err != nil {
		return []kv.Section{{Name: "Ordered", Fields: []kv.Field{field("error", err)}}, keys}
	}
	m, _ := e.Status(ctx) // The process has just answered. Without a second answer the numbers are 0.
	connected := 0
	for _, p := range n.Peers {
		if p.Connected {
			connected++
		}
	}
	return []kv.Section{{Name: "Ordered", Fields: []kv.Field{
		field("cluster", n.Cluster), field("process", n.Process), field("incarnation", uint64(n.Incarnation)),
		field("leader", n.Leader), field("connected", connected), field("healthy", n.Healthy),
		field("next_instance", uint64(m.Next)), field("applied_instance", uint64(m.Applied)),
		field("needs_image", m.NeedsImage), field("item_bytes", e.state.Bytes()),
		field("retries", e.Retries()), field("machine_version", m.Version),
	}}, {Name: "Persistence", Fields: []kv.Field{
		field("forces", n.Storage.Forces), field("first_instance", uint64(m.First)),
		field("image_instance", uint64(m.Image)), field("image_bytes", m.ImageSize),
		field("images_written", m.Written), field("images_fetched", m.Fetched),
	}}, keys}
}

func field(name string, value any) kv.Field { return kv.Field{Name: name, Value: fmt.Sprint(value)} }
