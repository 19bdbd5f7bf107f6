// Package weight keeps Paxon light for the programs that import it. Its tests count what they link.
package weight
