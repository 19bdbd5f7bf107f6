// Package claims finds out whether a delivered message is the one that its caller has sent.
//
// The broadcast knows a message only by its client and sequence. So its outcome says that some message with
// that sequence is delivered. A claim is a message whose caller has named the client, and may therefore have
// used the sequence for another payload. It ends as tob.Delivered only once this process has found the
// caller's payload, and as tob.Taken if it has found another one. It looks in three places:
//
//  1. the batch that is being delivered, which settles all but retries;
//  2. a digest of each client's last message, which outlasts a truncation, but not a restart;
//  3. the history, beside the event loop.
//
// The claim ends as tob.Forgotten if none of them has the message. Nothing here is stored or sent.
//
// A process without a history sees no delivered payload. A claim ends as tob.Forgotten there if the process
// knows that its sequence was used before the call, unless it repeats the client's last claim there.
package claims
