// Package views takes the place of Ω among processes that lie. A liar can send heartbeats and still lead
// badly, so the processes judge a leader by its deliveries. They lead in turn, one view each.
//
//	Implements   omega.Part: Detector, by New
//	Uses         process.Net[omega.Heartbeat], process.Clock, process.Disk[Wish], Work
//	Indications  Work.Enter
//
// A process wishes for the next view if the leader is silent, is convicted, or has given up. It does so as
// well if the view does not open, a message is late, or an instance is stalled. A wish is a number in the
// heartbeat, and is durable first. A process shares a wish of f + 1 others, and enters the view that 2f + 1
// wish for. Until then it goes on voting, so a lone suspicion does not cost the leader a voter.
//
// Properties:
//
//	OM1 Eventual leadership   once links are timely, all correct processes stay in one view, which delivers
//	BL Tenure                 a process enters a view only if a correct process has given up the view before
//
// Assumptions: at most f of at least 3f + 1 processes lie or stay down. Config.MaxTimeout is enough for a
// change of views and a decision.
package views
