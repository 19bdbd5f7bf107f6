// Package greeting has the order of the rules by which two processes accept or refuse each other.
//
// Two processes exchange a greeting before they talk. It has five steps, and a rule may take part in each:
//
//	Recognize  refuses a peer for its number and the name of its directory
//	Tell       adds to what this process says about itself
//	Judge      refuses a peer for what that has said
//	Learn      stores what the peer has said, once no rule has refused it
//	Remember   stores the peer itself, once both sides have agreed
//
// In each step the rules run in the order of Rules, and the first refusal ends the greeting. Greetings run
// concurrently, so each function must be safe for that.
package greeting
