// Package simulate does random runs of many seeds on all cores: of total order broadcast, of registers or
// consensus alone, or of CASPaxos. It reports the first run that violates a property.
package simulate
