// Package remote lets some processes run without a history. Seasons roles and cheap are built on it.
//
//	Implements   the links for RESPONSE and ASK, and tob.Roles from seasons.Roles; Apply installs both
//	Uses         tob (its files with_remote*.go)
//
// Properties: RS1 to RS3 of package roles. For RS3, an auxiliary relies on one keeper.
package remote
