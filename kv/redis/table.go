package redis

import (
	"slices"
	"strings"

	"paxon/kv"
)

// table returns the commands by name, with those of the host. Atomic says that the engine is a
// kv.Transactor.
func table(more []Command, atomic bool) map[string]*command {
	all := slices.Concat(
		setCommands(), stringCommands(), hashCommands(), sortedSetCommands(), keyCommands(),
		transactionCommands(), adminCommands(),
	)
	if atomic {
		all = append(all, atomicCommands()...)
	}
	for _, m := range more {
		all = append(all, command{
			name: m.Name, arity: -1, summary: m.Summary, time: m.Timeout,
			run: func(c *call) error { return c.runMore(m) },
		})
	}
	commands := map[string]*command{}
	for _, d := range all {
		if atomic && !d.lists {
			d.summary = strings.TrimSuffix(d.summary, ", each by itself")
			d.summary = strings.TrimSuffix(d.summary, ", all of one key")
		}
		d.usage, d.reach = &usage{}, reachOf(d.name)
		for _, sub := range d.subs {
			sub.usage = &usage{}
		}
		commands[d.name] = &d
	}
	return commands
}

// The functions below make entries of the table. Their summaries are answers to COMMAND DOCS and HELP.

func reads(name string, arity int, run func(*call) error, summary string) command {
	return command{name: name, arity: arity, run: run, summary: summary}
}

func writes(name string, arity int, run func(*call) error, summary string) command {
	return command{name: name, arity: arity, run: run, summary: summary, write: true}
}

// local makes a command that needs no other process.
func local(name string, arity int, run func(*call) error, summary string) command {
	return command{name: name, arity: arity, run: run, summary: summary, local: true}
}

// now makes a command local, and makes it run at once, also after MULTI.
func now(d command) command {
	d.local, d.now = true, true
	return d
}

// open marks a command that needs no password.
func open(d command) command {
	d.open = true
	return d
}

// lists marks a command that goes through all keys.
func lists(d command) command {
	d.lists = true
	return d
}

// outside marks a command that cannot be in a transaction. Those about versions cannot, because a
// transaction as a whole makes one version.
func outside(d command) command {
	d.outside = true
	return d
}

// key marks a command whose first argument is its only key.
func key(d command) command {
	d.first, d.last, d.step = 1, 1, 1
	return d
}

// typed makes commands refuse a key whose value has another type.
func typed(holds kv.Type, all ...command) []command {
	for i := range all {
		all[i].typed, all[i].holds = true, holds
	}
	return all
}

// keys marks a command whose arguments are keys: all of them, or every step-th one.
func keys(step int, d command) command {
	d.first, d.last, d.step = 1, -1, step
	return d
}

// pair marks a command whose first two arguments are keys.
func pair(d command) command {
	d.first, d.last, d.step = 1, 2, 1
	return d
}

// container makes a command with subcommands, all of which are local. HELP lists them.
func container(name string, run func(*call) error, summary string, subs ...command) command {
	d := command{name: name, arity: -2, run: run, summary: summary, local: true, subs: map[string]*command{}}
	if run != nil {
		d.arity = -1
	}
	help := func(c *call) error { return c.help(&d) }
	for _, sub := range append(subs, local("help", 2, help, "Print this")) {
		short := sub.name
		sub.name = name + "|" + short
		d.subs[short] = &sub
	}
	return d
}

// setCommands set keys, whatever type of value they had, or take values of any type.
func setCommands() []command {
	return []command{
		key(writes("set", -3, (*call).set, "Set a value")),
		key(writes("setnx", 3, (*call).setNX, "Set a value if there is none")),
		key(writes("setex", 4, (*call).setEX, "Set a value for some seconds")),
		key(writes("psetex", 4, (*call).psetEX, "Set a value for some milliseconds")),
		keys(1, reads("mget", -2, (*call).mget, "Get several values, each by itself")),
		keys(2, writes("mset", -3, (*call).mset, "Set several values, each by itself")),
		outside(key(writes("paxon.cas", -4, (*call).compareAndSet,
			"Set a value if the key is at a version, 0 if there is none"))),
		outside(key(writes("paxon.del", 3, (*call).compareAndDelete, "Delete a key if it is at a version"))),
	}
}

func stringCommands() []command {
	return typed(kv.String,
		key(reads("get", 2, (*call).get, "Get a value")),
		key(writes("getset", 3, (*call).getSet, "Set a value and get the one before")),
		key(writes("getdel", 2, (*call).getDel, "Delete a key and get its value")),
		key(writes("getex", -2, (*call).getEx, "Get a value and change how long it is to live")),
		key(writes("append", 3, (*call).appendTo, "Append to a value")),
		key(reads("strlen", 2, (*call).strlen, "Bytes of a value")),
		key(reads("getrange", 4, (*call).getRange, "Get a part of a value")),
		key(reads("substr", 4, (*call).getRange, "Get a part of a value")),
		key(writes("setrange", 4, (*call).setRange, "Write over a part of a value")),
		key(writes("incr", 2, (*call).incr, "Add 1")),
		key(writes("decr", 2, (*call).decr, "Subtract 1")),
		key(writes("incrby", 3, (*call).incrBy, "Add an integer")),
		key(writes("decrby", 3, (*call).decrBy, "Subtract an integer")),
		key(writes("incrbyfloat", 3, (*call).incrByFloat, "Add a number")),
		key(reads("digest", 2, (*call).digestOf, "XXH3 of a value")),
		outside(key(reads("paxon.get", 2, (*call).readVersion, "Get version and value"))),
	)
}

func hashCommands() []command {
	return typed(kv.Hash,
		key(writes("hset", -4, (*call).hset, "Set fields of a hash")),
		key(writes("hmset", -4, (*call).hmset, "Set fields of a hash")),
		key(writes("hsetnx", 4, (*call).hsetNX, "Set a field of a hash if there is none")),
		key(writes("hdel", -3, (*call).hdel, "Delete fields of a hash")),
		key(writes("hincrby", 4, (*call).hincrBy, "Add an integer to a field of a hash")),
		key(writes("hincrbyfloat", 4, (*call).hincrByFloat, "Add a number to a field of a hash")),
		key(reads("hget", 3, (*call).hget, "Get a field of a hash")),
		key(reads("hmget", -3, (*call).hmget, "Get fields of a hash")),
		key(reads("hgetall", 2, (*call).hgetAll, "Get all fields of a hash, with their values")),
		key(reads("hkeys", 2, (*call).hkeys, "Get the names of all fields of a hash")),
		key(reads("hvals", 2, (*call).hvals, "Get the values of all fields of a hash")),
		key(reads("hlen", 2, (*call).cardinality, "How many fields a hash has")),
		key(reads("hexists", 3, (*call).hexists, "Whether a hash has a field")),
		key(reads("hstrlen", 3, (*call).hstrlen, "Bytes of a field of a hash")),
		key(reads("hscan", -3, (*call).hscan, "Get the fields of a hash that match a pattern")),
	)
}

func sortedSetCommands() []command {
	return typed(kv.SortedSet,
		key(writes("zadd", -4, (*call).zadd, "Add members to a sorted set, or change their scores")),
		key(writes("zincrby", 4, (*call).zincrBy, "Add a number to the score of a member")),
		key(writes("zrem", -3, (*call).zrem, "Delete members of a sorted set")),
		key(reads("zscore", 3, (*call).zscore, "Get the score of a member")),
		key(reads("zmscore", -3, (*call).zmscore, "Get the scores of members")),
		key(reads("zcard", 2, (*call).cardinality, "How many members a sorted set has")),
		key(reads("zcount", 4, (*call).zcount, "How many members have a score within bounds")),
		key(reads("zrange", -4, (*call).zrange, "Get members by index, by score or by name")),
		key(reads("zrevrange", -4, (*call).zrevRange, "Get members by index, from the highest score on")),
		key(reads("zrangebyscore", -4, (*call).zrangeByScore, "Get members by score")),
		key(reads("zrevrangebyscore", -4, (*call).zrevRangeByScore,
			"Get members by score, from the highest on")),
		key(reads("zscan", -3, (*call).zscan, "Get the members that match a pattern, with their scores")),
	)
}

func keyCommands() []command {
	return []command{
		keys(1, writes("del", -2, (*call).del, "Delete keys, each by itself")),
		keys(1, writes("unlink", -2, (*call).del, "Delete keys, each by itself")),
		key(writes("delex", -2, (*call).delEx, "Delete a key if its value is as a condition says")),
		key(writes("delifeq", 3, (*call).delIfEq, "Delete a key if it has a value")),
		keys(1, reads("exists", -2, (*call).exists, "How many keys exist, each by itself")),
		keys(1, reads("touch", -2, (*call).exists, "How many keys exist, each by itself")),
		key(reads("type", 2, (*call).typeOf, "Type of a value")),
		key(reads("ttl", 2, (*call).ttl, "Seconds that a key is to live, by the clock of this process")),
		key(reads("pttl", 2, (*call).pttl,
			"Milliseconds that a key is to live, by the clock of this process")),
		key(reads("expiretime", 2, (*call).expireTime,
			"Up to when a key is to live, in seconds since 1970 by the clock of this process")),
		key(reads("pexpiretime", 2, (*call).pexpireTime,
			"Up to when a key is to live, in milliseconds since 1970 by the clock of this process")),
		key(writes("expire", -3, (*call).expire, "Have a key live for some seconds")),
		key(writes("pexpire", -3, (*call).pexpire, "Have a key live for some milliseconds")),
		key(writes("expireat", -3, (*call).expireAt,
			"Have a key live up to a time in seconds since 1970, by the clock of this process")),
		key(writes("pexpireat", -3, (*call).pexpireAt,
			"Have a key live up to a time in milliseconds since 1970, by the clock of this process")),
		key(writes("persist", 2, (*call).persist, "Have a key live for ever")),
		lists(reads("keys", 2, (*call).allKeys, "Keys that match a pattern")),
		lists(reads("scan", -2, (*call).scan, "Some of the keys, from a cursor on")),
		lists(reads("dbsize", 1, (*call).dbSize, "How many keys there are")),
		lists(writes("flushdb", -1, (*call).flushAll, "Delete all keys, each by itself")),
		lists(writes("flushall", -1, (*call).flushAll, "Delete all keys, each by itself")),
	}
}

// atomicCommands make sense only if all their keys change at once.
func atomicCommands() []command {
	return []command{
		keys(2, writes("msetnx", -3, (*call).msetNX, "Set several values if none of the keys exists")),
		pair(writes("rename", 3, (*call).rename, "Give a value another key")),
		pair(writes("renamenx", 3, (*call).renameNX, "Give a value another key if that does not exist")),
		pair(writes("copy", -3, (*call).copyKey, "Copy a value to another key")),
	}
}

// engineHint names the engine that has a command which the table lacks. It is empty if no engine has it.
func engineHint(name string) string {
	for _, d := range atomicCommands() {
		if strings.EqualFold(d.name, name) {
			return "only the engine ordered has " + strings.ToUpper(d.name)
		}
	}
	return ""
}

func transactionCommands() []command {
	exec := now(writes("exec", 1, (*call).exec, "Carry out the commands since MULTI, all of one key"))
	exec.local = false
	watch := now(keys(1, reads("watch", -2, (*call).watch, "Have EXEC do nothing if the key changes before")))
	watch.local = false
	return []command{
		now(reads("multi", 1, (*call).begin, "Begin a transaction")), exec,
		now(reads("discard", 1, (*call).discard, "End a transaction, and do nothing of it")), watch,
		local("unwatch", 1, (*call).unwatch, "Forget what WATCH was given"),
	}
}

func adminCommands() []command {
	post := open(now(reads("post", -1, (*call).foreign, "")))
	post.hidden = true
	host := post
	host.name = "host:"
	return []command{
		post, host,
		local("ping", -1, (*call).ping, "Answer"),
		local("echo", 2, (*call).echo, "Answer a text"),
		local("time", 1, (*call).timeOfDay, "The time of day of this process"),
		local("select", 2, (*call).selectDB, "Choose the database 0"),
		open(now(reads("quit", -1, (*call).quitConn, "Close the connection"))),
		open(now(reads("reset", 1, (*call).reset, "Have the connection be as a new one"))),
		open(local("auth", -2, (*call).auth, "Give the password")),
		open(local("hello", -1, (*call).hello, "Agree on version 2 or 3 of the protocol")),
		local("paxon.order", -1, (*call).order,
			"Keep the order of this connection's commands, or that at each key: CONNECTION or KEY"),
		local("info", -1, (*call).info, "What there is to know of the process"),
		local("role", 1, (*call).role, "That the process takes writes"),
		local("readonly", 1, (*call).noCluster, "Refused: this is no Redis Cluster"),
		local("readwrite", 1, (*call).noCluster, "Refused: this is no Redis Cluster"),
		local("asking", 1, (*call).noCluster, "Refused: this is no Redis Cluster"),
		local("cluster", -2, (*call).noCluster, "Refused: this is no Redis Cluster"),
		clientCommands(),
		container("config", nil, "About settings",
			local("get", -3, (*call).configGet, "Settings that match patterns")),
		container("command", (*call).commandInfo, "About commands",
			local("count", 2, (*call).commandCount, "How many there are"),
			local("docs", -2, (*call).commandDocs, "What they do"),
			local("info", -2, (*call).commandInfo, "Their arguments"),
			local("list", 2, (*call).commandList, "Their names")),
	}
}

func clientCommands() command {
	return container("client", nil, "About connections",
		local("caching", 3, (*call).clientCaching, "Whether the next answer is to be kept: YES or NO"),
		local("getname", 2, (*call).clientGetName, "The name of this connection"),
		local("getredir", 2, (*call).clientGetRedir, "Who is told of changes: 0, or -1 without tracking"),
		local("id", 2, (*call).clientID, "The number of this connection"),
		local("info", 2, (*call).clientInfo, "About this connection"),
		local("kill", -3, (*call).clientKill,
			"Close others: ADDR, or filters ID, ADDR, LADDR, TYPE, USER, SKIPME"),
		local("list", -2, (*call).clientList, "About all connections, or those of TYPE or ID"),
		local("no-evict", 3, (*call).clientSwitch, "Nothing: no connection is closed for its memory"),
		local("no-touch", 3, (*call).clientSwitch, "Nothing: it is not kept when a key was used"),
		outside(local("reply", 3, (*call).clientReply,
			"Which answers there are: ON, OFF, or SKIP for the next")),
		local("setinfo", 4, (*call).clientSetInfo, "Say what library the client uses: LIB-NAME or LIB-VER"),
		local("setname", 3, (*call).clientSetName, "Name this connection"),
		local("tracking", -3, (*call).clientTracking, "Be told to forget each answer: ON or OFF"),
		local("trackinginfo", 2, (*call).clientTrackingInfo, "What TRACKING was given"),
	)
}

// help lists the subcommands of a container.
func (c *call) help(d *command) error {
	name := strings.ToUpper(d.name)
	lines := []string{name + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:"}
	for _, sub := range sortedCommands(d.subs) {
		_, short, _ := strings.Cut(sub.name, "|")
		lines = append(lines, strings.ToUpper(short), "    "+sub.summary+".")
	}
	return arrayOf(c.client, lines, c.status)
}
