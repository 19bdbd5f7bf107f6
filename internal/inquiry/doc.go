// Package inquiry lets a process ask its peers for their status, over the links that are open already. So one
// process can show the whole cluster, even if a new connection would fail. Nothing is sent unasked.
//
// A Desk belongs to one start of a process. The layers of the process add their settings to it, and the API
// tells it how to describe the process.
package inquiry
