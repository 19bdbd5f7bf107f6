// Package replica is the part of a replicated machine that runs on the event loop. It decides when to write,
// fetch and install an image, and how much history to keep. It also compares the replicas, raises the
// version, claims terms, and compares clocks.
//
//	Implements   Part, which With or Retrofit adds to a variant
//	Uses         tob.TOB, process.Net, process.Clock; a Worker for all that takes long
//	Requests     Start, StartWarily, Held, Changed, Truncate, Campaign, Withdraw, BeginTime, Clocks, Rewind,
//	             Stalled
//	Indications  the calls of the Worker and of the Notary
//
// Package machine states the properties. The part stores nothing. Each step follows from the history, the
// newest image and the applier as they are, so a crash needs no code of its own.
//
// Messages, all of which may be lost, and are sent again after an interval:
//
//	REPORT    any → all    the bounds of my history, how far I have applied, and my sum
//	WANT      any → one    I need an image at instance N or later
//	BASE      answer       fetch this image, which is durable; I keep the history behind it; or: I have none
//	COMPARE   any → one    our sums differ: send yours from this entry on
//	SUMS      answer       the sum after each of these entries
//	STANCE    any → all    my version, my digest, the terms that I have left, and the holder that I hear;
//	                       sent only if a replica uses one of these (stance.go), and not by a holder that
//	                       cannot work (terms.go)
//	CLOCK     any → all    what time is it? The answer is a CLOCK too (clocks.go)
//
// With a variant that has liars, BASE is not used, WANT only keeps an image, and there are two more messages:
//
//	VOUCH     any → all    the proofs of my images, which are durable
//	RENEW     any → all    ask for a cut
//
// The image itself takes another connection: see package machine/image.
package replica
