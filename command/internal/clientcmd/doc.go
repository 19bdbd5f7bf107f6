// Package clientcmd does the work of the commands that talk to the HTTP API: "paxon send", "tail", "status"
// and "log-level". Connection has the flags that all such commands share.
package clientcmd
