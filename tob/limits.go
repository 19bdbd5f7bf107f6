package tob

// Limits bound what total order broadcast holds, and how much it does at a time. The defaults are those
// of seasons.DefaultOptions. seasons.Options has all knobs in a table, with values for a WAN, and its
// method Check finds limits that do not go together.
//
// Window, ClientIdle and Clients are those that the cluster begins with. They must be the same at all
// processes, and only an Edit changes them later. Processes with different ones refuse to talk to each other
// (seasons.Options.Agreed). The other limits may differ.
type Limits struct {
	// Payload is the longest payload that this process broadcasts, in bytes. Broadcast rejects a longer one
	// as TooLarge. A long message holds up those behind it. On real machines a packet has 32 MiB at most
	// (node/link.Limits).
	// Default: 8 MiB.
	Payload int

	// Pending is how many messages this process may have broadcast and not yet delivered. Beyond it,
	// Broadcast rejects messages as Full. With more in flight batches are longer, which gives more
	// throughput, and each message waits longer.
	// Default: 65,536 messages.
	Pending int

	// PendingBytes bounds the same messages by the bytes of their frames. A process that does not lead also
	// holds as many bytes for each other process that forwards messages to it, and rejects further ones.
	// Default: 64 MiB.
	PendingBytes int

	// Batch is the most bytes in a batch or a FORWARD. A single frame may be longer, and then goes alone.
	// On real machines it takes one place of Window for each multiple of Batch, or of 1 MiB if that is more.
	// Longer batches need fewer instances for the same messages, and delay what is behind them. While less
	// than a quarter of Window is open, batches have 256 KiB at most (shortBatch).
	// Default: 1 MiB.
	Batch int

	// Window is how many instances a leader has open at a time, and how many FORWARDs a process has in
	// flight. More instances hide the time of round trips and fsyncs; a new leader has to finish them
	// all. It must be the same at all processes. With Fall (§6.4), a leader that decides instance L may
	// be permitted to write L + Window fast. With different windows, two processes could get this
	// permission for one instance.
	// Default: 16 instances.
	Window uint64

	// Ahead is how many instances, from the first one that is not delivered here, this process takes
	// part in. Their registers and decisions are held in memory. A process that is further behind
	// rejects messages, and catches up by PULL. It must be twice Window at least.
	// Default: 64 instances.
	Ahead uint64

	// Update is the most bytes of batches in an UPDATE. A single batch may be longer, and then goes
	// alone. With longer ones a process catches up with fewer reads of a history, and other messages on the
	// link wait longer.
	// Default: 1 MiB.
	Update int

	// CheckpointBytes and CheckpointBatches say when a checkpoint is due: so many bytes, or so many
	// instances, after the last one began. A checkpoint stores all known clients. So both limits grow
	// with the clients: to 512 bytes for each one beyond 256, and to an instance for 16 of them. Rare
	// checkpoints cost fewer fsyncs. Until the next one, the registers keep all that was delivered, and a
	// restart reads it again.
	// Defaults: 4 MiB and 1,024 instances.
	CheckpointBytes   int
	CheckpointBatches uint64

	// ClientIdle is after how many instances without a message a client is forgotten. Its later
	// messages are not delivered (Expired). A larger number gives clients more time to try again, and
	// keeps more of them in memory and in checkpoints. It must be the same at all processes, because
	// all must skip the same messages as duplicates.
	// Default: 1,048,576 instances.
	ClientIdle uint64

	// Clients is how many clients are remembered. One more makes all processes forget the client that has
	// been silent for longest. It trades the same as ClientIdle, and must be the same for the same reason.
	// Default: 65,536 clients.
	Clients int
}

// With returns the limits under a configuration. Ahead grows if a larger window needs it.
func (l Limits) With(a Agreed) Limits {
	if a.Window > l.Window {
		l.Ahead = max(l.Ahead, 2*a.Window)
	}
	l.Window, l.ClientIdle, l.Clients = a.Window, a.ClientIdle, a.Clients
	return l
}

// Agreed returns the limits that must be the same at all processes.
func (l Limits) Agreed() Agreed {
	return Agreed{Window: l.Window, ClientIdle: l.ClientIdle, Clients: l.Clients}
}
