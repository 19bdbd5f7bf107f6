// Package initcmd is the work of "paxon init", which founds a new cluster.
package initcmd
