// Package backupcmd is the work of paxon backup and paxon restore.
package backupcmd
