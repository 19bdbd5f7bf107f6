package redis

import (
	"fmt"
	"maps"
	"os"
	"runtime/metrics"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/internal/text"
	"paxon/kv"
)

// compatible is the version of Redis that the server reports. Clients choose their commands by it.
const compatible = "7.0.0"

// configGet answers the settings that client programs ask for. None can be changed.
func (c *call) configGet() error {
	limits := c.server.config.Limits
	settings := map[string]string{
		"save": "", "appendonly": "no", "databases": "1", "maxmemory": "0", "timeout": "0",
		"maxclients":         strconv.Itoa(limits.Connections),
		"proto-max-bulk-len": strconv.Itoa(limits.Value),
	}
	told := map[string]string{}
	for _, arg := range c.args {
		pattern := lower(arg)
		for name := range settings {
			matches, err := c.matches(pattern, name)
			switch _, is := told[name]; {
			case err != nil:
				return err
			case is:
			case pattern == name:
				told[name] = string(arg) // Spelled as the client does, like Redis.
			case matches:
				told[name] = name
			}
		}
	}
	var answer []string
	for _, name := range slices.Sorted(maps.Keys(told)) {
		answer = append(answer, told[name], settings[name])
	}
	return c.pairs(answer...)
}

func (c *call) info() error {
	s := c.server
	sections := merged([]kv.Section{
		{Name: "Server", Fields: []kv.Field{
			{Name: "redis_version", Value: compatible},
			{Name: "redis_mode", Value: "standalone"},
			{Name: "process_id", Value: strconv.Itoa(os.Getpid())},
			{Name: "uptime_in_seconds", Value: strconv.Itoa(int(time.Since(s.started).Seconds()))},
		}},
		{Name: "Clients", Fields: []kv.Field{
			{Name: "connected_clients", Value: strconv.Itoa(s.connected())},
			{Name: "blocked_clients", Value: "0"}, // The store has no command such as BLPOP.
			{Name: "maxclients", Value: strconv.Itoa(s.config.Limits.Connections)},
		}},
		memory(),
		persistence(),
		{Name: "Stats", Fields: []kv.Field{
			{Name: "total_connections_received", Value: strconv.FormatInt(s.ids.Load(), 10)},
			{Name: "total_commands_processed", Value: strconv.FormatInt(s.handled.Load(), 10)},
			{Name: "watched_keys_with_ttl", Value: strconv.Itoa(s.config.Expiry.Len())},
		}},
		s.transactions(),
		{Name: "Replication", Fields: []kv.Field{
			{Name: "role", Value: "master"}, {Name: "connected_slaves", Value: "0"},
		}},
	}, s.config.Engine.Info())
	for i, section := range sections {
		if section.Name == kv.Keyspace {
			sections[i].Fields = s.keyspace(section.Fields)
		}
	}
	var b strings.Builder
	for _, section := range sections {
		if !c.asked(section.Name) {
			continue
		}
		if b.Len() > 0 {
			b.WriteString("\r\n")
		}
		fmt.Fprintf(&b, "# %s\r\n", section.Name)
		for _, f := range section.Fields {
			fmt.Fprintf(&b, "%s:%s\r\n", f.Name, text.Brief(f.Value)) // An engine may quote its failure.
		}
	}
	return c.verbatim(b.String())
}

// merged returns the server's sections, followed by the engine's. A section that both have appears once, with
// the fields of both.
func merged(sections, ofEngine []kv.Section) []kv.Section {
	for _, more := range ofEngine {
		i := slices.IndexFunc(sections, func(s kv.Section) bool { return s.Name == more.Name })
		if i < 0 {
			sections = append(sections, more)
			continue
		}
		sections[i].Fields = append(sections[i].Fields, more.Fields...)
	}
	return sections
}

// persistence has the fields of Redis that redis-cli --stat reads. The server listens only once its engine
// is open, and it has neither an RDB file nor an append-only file.
func persistence() kv.Section {
	return kv.Section{Name: "Persistence", Fields: []kv.Field{
		{Name: "loading", Value: "0"},
		{Name: "rdb_bgsave_in_progress", Value: "0"},
		{Name: "aof_rewrite_in_progress", Value: "0"},
	}}
}

// transactions reports what the engine lets a transaction do, and how the transactions have ended.
func (s *Server) transactions() kv.Section {
	keys, stats := "one", s.counts.transactions()
	if s.transactor != nil {
		keys = "any"
	}
	fields := []kv.Field{{Name: "transaction_keys", Value: keys}}
	for _, outcome := range slices.Sorted(maps.Keys(stats)) {
		fields = append(fields, kv.Field{
			Name: "transactions_" + outcome, Value: strconv.FormatUint(stats[outcome], 10),
		})
	}
	return kv.Section{Name: "Transactions", Fields: fields}
}

// memory reports the memory of the process, under the names of Redis.
func memory() kv.Section {
	samples := []metrics.Sample{
		{Name: "/memory/classes/heap/objects:bytes"},
		{Name: "/memory/classes/total:bytes"},
		{Name: "/memory/classes/heap/released:bytes"},
	}
	metrics.Read(samples)
	number := func(n uint64) string { return strconv.FormatUint(n, 10) }
	return kv.Section{Name: "Memory", Fields: []kv.Field{
		{Name: "used_memory", Value: number(samples[0].Value.Uint64())},
		{Name: "used_memory_rss", Value: number(samples[1].Value.Uint64() - samples[2].Value.Uint64())},
		{Name: "maxmemory", Value: "0"},
		{Name: "maxmemory_policy", Value: "noeviction"},
	}}
}

// keyspace returns the line of database 0, or none if it is empty.
func (s *Server) keyspace(fields []kv.Field) []kv.Field {
	for _, f := range fields {
		if f.Name == kv.KeyspaceKeys && f.Value != "0" {
			return []kv.Field{{Name: "db0", Value: fmt.Sprintf("keys=%s,expires=%d,avg_ttl=0", f.Value,
				s.config.Expiry.Len())}}
		}
	}
	return nil
}

// role answers like a master without replicas, because every process accepts writes.
func (c *call) role() error {
	c.array(3)
	_ = c.text("master")
	_ = c.integer(0)
	return c.texts()
}

func (c *call) noCluster() error { return errNoCluster }

// asked reports whether INFO was asked for a section.
func (c *call) asked(section string) bool {
	return len(c.args) == 0 || slices.ContainsFunc(c.args, func(arg []byte) bool {
		switch lower(arg) {
		case "all", "default", "everything":
			return true
		default:
			return strings.EqualFold(string(arg), section)
		}
	})
}
