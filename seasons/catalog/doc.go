// Package catalog finds compositions by name: plain Paxos (§5), with any seasons (§6) that do not
// contradict each other, and crash-stop Paxos (§4). A Catalog can have seasons of your own as well.
//
//	Implements   Catalog; ByName, Names and Variants of the one without seasons of your own; Default;
//	             the grades of seasons, engines and features (docs/grades.md)
//	Uses         seasons.Compose and every season
//	Used by      the commands, the hosts' configurations, and tests that go through all compositions
//
// The name of a composition is the names of its seasons, joined by "+" in any order. Variant.Name has them
// in alphabetical order, each with its parameters.
package catalog
