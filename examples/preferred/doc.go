// Package preferred is an example of a leader of your choice, such as one near the clients. A list ranks the
// processes, and the variant's own Ω and failover do the rest.
//
//	Uses   omega.Hooks.Cost
//
// Properties: WL1 of package leader. Restarts count before the list, so a process in a crash loop does not
// take the lead again.
//
// Assumptions: those of package omega. All processes have the same list.
package preferred
