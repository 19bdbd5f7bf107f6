// Package nodecmd does the work of "paxon node", "paxon kv node" and "paxon check". It runs one process of a
// cluster from its configuration, or checks and explains configurations.
package nodecmd
