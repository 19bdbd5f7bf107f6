// Package members has the configurations of a cluster, and its reconfigurations, as values. Package tob has
// aliases for them, and the protocol that decides them (docs/members.md).
//
// A Configuration names the processes of each role. An Edit is a request to change it, and Edit.Apply
// computes the next configuration. Configuration.Batch gives the bytes that an instance decides, and
// ParseConfiguration reads them. No function here keeps state or sends a message.
//
// Some names differ from the usual words of the field:
//
//	Edit      reconfiguration
//	Epoch     the number of a configuration
//	Learner   non-voting member
//	Home      the address and the directory of a process
//	Label     the name of a process, and what else it has said about itself
//	Run       one incarnation of a process
//	Life      the incarnation in which a process counts
package members
