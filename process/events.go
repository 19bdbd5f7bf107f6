package process

// Listener is a part that hears when bytes of a long packet have come, and its rest is missing. The sender's
// other messages wait behind that packet, so the bytes are its only sign of life. Ω, a sequencer and a part
// with messages of its own may each be one.
type Listener interface{ Arriving(from ID) }

// Turner is a part that is called at the end of each iteration of the event loop.
type Turner interface{ Turn() }
