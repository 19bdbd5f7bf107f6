package redis

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"time"

	"paxon/kv"
)

// command is an entry of the table of commands.
type command struct {
	name    string // In lower case. A subcommand has its container's name in front: config|get.
	arity   int    // The number of arguments, with the name. A negative one is a minimum.
	write   bool
	local   bool // It needs no other process.
	lists   bool // It goes through all keys.
	outside bool // It cannot be in a transaction.
	now     bool // It runs at once, also after MULTI.
	open    bool // It needs no password.
	hidden  bool // It is not listed for clients.
	typed   bool // Its key must have a value of the type holds, or none.
	holds   kv.Type
	reach   reach
	time    time.Duration // How long it may take; 0 means the default of the server.
	// The arguments that are keys: every step-th one from first to last, where a negative last counts
	// from the end. All are 0 if there are none.
	first, last, step int
	summary           string
	run               func(*call) error
	subs              map[string]*command // Of a container.
	usage             *usage
}

// admits reports whether the command takes n arguments, with its name.
func (d *command) admits(n int) bool {
	return n == d.arity || d.arity < 0 && n >= -d.arity
}

// call is one command that is carried out, in two steps. The command's run begins the operations on keys,
// and sets then. The function then waits for them, and appends the answer. A command without such
// operations has no then, and its run appends the answer. If either returns an error, the error is the
// answer.
type call struct {
	*client
	ctx     context.Context // Ends with the call.
	command *command
	args    [][]byte // Without the names of the command and the subcommand.
	size    int      // Bytes of all arguments.
	cost    int      // The memory of its request.
	weight  int      // Bytes of the long values that it has in flight: see weigh.
	longest int      // Bytes of the longest of them.
	keys    [][]byte // The arguments that are keys.
	key     string   // The only key, if single.
	single  bool     // The command has exactly one key, which it may repeat.
	shared  bool     // It may be in a batch with others.
	alone   bool     // The client sent no other command with it.
	err     error
	hint    string // For an unknown command: which engine has it. It is empty if none does.
	then    func() error
	access  *access // What the batch does with the only key; nil if the command has none, or several.

	statuses    []*command      // Those that are answered just before it: see batch.
	transaction *transaction    // For EXEC: what it carries out.
	blind       bool            // Its change puts values, whatever the keys had: see kv.Step.
	began       time.Time       // When its batch began. It is zero for a command that is queued.
	extended    context.Context // If not nil, new operations have it in place of ctx: see finish.
	version     uint64          // That of its first key, once its change has ended.

	steps    *steps // For a command in a transaction or a run: the steps of that.
	refusals int    // How many of its batches had a refused run.
}

// find makes a call of a request. The call has an error if the command does not exist, or cannot be
// carried out.
func (s *Server) find(c *client, q request) *call {
	s.handled.Add(1)
	found := &call{client: c, err: q.err, cost: c.in.cost}
	if q.err == nil {
		found.err = found.parse(q.args)
	}
	if found.err == nil && found.hasOneKey() {
		found.key, found.single = string(found.keys[0]), true
	}
	return found
}

// parse fills in the command, the arguments and the keys of a call.
func (c *call) parse(args [][]byte) error {
	for _, arg := range args {
		c.size += len(arg)
	}
	d, rest := c.server.commands[strings.ToLower(string(args[0]))], args[1:]
	if d == nil {
		c.hint = engineHint(string(args[0]))
		return withHint(errUnknown(args), c.hint)
	}
	if d.subs != nil && len(rest) > 0 {
		sub := d.subs[lower(rest[0])]
		if sub == nil {
			return errSubcommand(d.name, rest[0])
		}
		d, rest = sub, rest[1:]
	}
	c.command, c.args = d, rest
	switch wrong, barred := !d.admits(len(args)), c.in.stranger && !d.open; {
	case wrong && d.name == "exec":
		return errExecArity
	case wrong:
		return errArity(d.name)
	case barred && d.name == "exec":
		return errAborted(errNoAuth)
	case barred:
		return errNoAuth
	}
	c.keys = d.keys(args)
	return c.checkKeys()
}

func lower(arg []byte) string { return strings.ToLower(string(arg)) }
func upper(arg []byte) string { return strings.ToUpper(string(arg)) }

// either reports whether an argument is the first of two words. It must be one of them.
func either(arg []byte, first, second string) (isFirst bool, err error) {
	word := upper(arg)
	if word != first && word != second {
		return false, errSyntax
	}
	return word == first, nil
}

// flags are the options without an argument that several commands have.
type flags struct{ nx, xx, gt, lt, ch, incr, get bool }

// set sets the flag that an argument names, and reports whether that is among the allowed ones.
func (o *flags) set(arg []byte, allowed ...string) bool {
	name := upper(arg)
	if !slices.Contains(allowed, name) {
		return false
	}
	byName := map[string]*bool{
		"NX": &o.nx, "XX": &o.xx, "GT": &o.gt, "LT": &o.lt, "CH": &o.ch, "INCR": &o.incr, "GET": &o.get,
	}
	*byName[name] = true
	return true
}

// checkKeys returns an error if the call must not use its keys.
func (c *call) checkKeys() error {
	if c.astray && (len(c.keys) > 0 || c.command.lists) {
		return errAstray
	}
	for _, key := range c.keys {
		if limit := c.server.config.Limits.Key; len(key) > limit {
			return errTooLong("key", len(key), limit)
		}
	}
	if c.splits() && !c.server.config.SplitCommands {
		return errSeveralKeys
	}
	return nil
}

// splits reports whether the call would be one operation of the engine for each of several keys. A
// transaction and WATCH never are: they refuse a second key themselves.
func (c *call) splits() bool {
	return len(c.keys) > 1 && !c.hasOneKey() && c.server.transactor == nil && c.multi == nil &&
		c.command.name != "watch"
}

// hasOneKey reports whether the call is one operation on one key. A kv.Transactor takes a repeated key by
// itself.
func (c *call) hasOneKey() bool {
	if len(c.keys) <= 1 || c.server.transactor != nil {
		return len(c.keys) == 1
	}
	return !slices.ContainsFunc(c.keys, func(key []byte) bool { return !bytes.Equal(key, c.keys[0]) })
}

// keys returns the arguments that are keys.
func (d *command) keys(args [][]byte) [][]byte {
	if d.first == 0 {
		return nil
	}
	last := d.last
	if last < 0 {
		last += len(args)
	}
	if last = min(last, len(args)-1); d.step == 1 {
		return args[d.first : last+1]
	}
	keys := make([][]byte, 0, len(args)/d.step)
	for i := d.first; i <= last; i += d.step {
		keys = append(keys, args[i])
	}
	return keys
}
