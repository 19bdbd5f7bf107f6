// Command paxon-coded is paxon with the season of package coded. Each of its commands takes --variant coded,
// for two needed shares, or --variant coded=3 for three.
package main

import (
	"log"

	"paxon/command"
	"paxon/examples/coded"
)

func main() {
	season, err := coded.Season(2)
	if err != nil {
		log.Fatal(err)
	}
	command.Main(season)
}
