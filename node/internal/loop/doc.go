// Package loop is the event loop of a real process, with the clock and the network that it gives the parts.
//
// The parts have no locks, but their events come from many goroutines. So each event becomes mail in an
// Inbox, and the handlers run one after the other.
//
//	caller     Submit ──► room ──► ┐                        ┌──► storage (fsync goroutine) ─┐
//	link       Receive ──────────► │ inbox ──► loop ──► parts ──► link (or its writers)     │
//	clock      timer ────────────► │                        └──► history ──► Cursor         │
//	storage    fsynced, read ────► ┘ ◄──────────────────────────────────────────────────────┘
//
// An iteration takes all mail from the inbox, runs the handlers, and evaluates the guards of the parts. It
// ends with one write for each peer and one fsync for everything that was stored. Long messages are written
// at once. An answer that needs the fsync, such as an ackWRITE, is sent by a later iteration, which hears of
// its end.
//
// One goroutine at a time runs iterations. The goroutine that has read packets does so itself, unless
// another one is at it. That saves a goroutine switch, which takes longer than the iteration. Requests,
// timers and the ends of fsyncs wake a goroutine that the loop has for them. The loop waits for an fsync
// only if that is small (64 KiB), no mail waits, and the disk is quick: see storage.Storage.ForceIfQuick. A
// leader of three or more never does, nor a process whose reads wait for a survey. Otherwise another
// goroutine does it, and its end is mail.
//
// A DECISION waits up to 500 µs for the next message to the same process, usually a WRITE (§6.4), which saves
// a write. It does not wait if the receiver has forwarded messages, because it waits for their decisions.
package loop
