// Package brokencoded has the season of package coded with one mistake each. Both need two shares of a value.
// The suites and the simulator must find each mistake.
package brokencoded
