// Package flawed has compositions that are broken on purpose, each in one way. Random runs must find a
// violation in every one of them: a checker that cannot fail shows nothing.
//
//	Uses      seasons, and through it every protocol package; conformance (Flaw)
//	Used by   tests, killboard, and paxon sim --variant broken/NAME
//
// A flaw is a few lines around a sound part, so that nothing else differs. Flaw.Source says where it comes
// from: a trap (docs/traps.md), a figure as printed, or a published bug of another system. All lists the
// compositions. Broken parts on their own are in the galleries of the suites, such as
// internal/killboard/brokenregister.
package flawed
