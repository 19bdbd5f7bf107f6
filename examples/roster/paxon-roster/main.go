// Command paxon-roster is paxon with the season of package roster. Each of its commands takes
// --variant fall+roster+spring.
package main

import (
	"paxon/command"
	"paxon/examples/roster"
)

func main() { command.Main(roster.Season(roster.Default)) }
