// Package lookup has time limits that stand still while a name is looked up.
//
// A resolver waits 5 s for each name server that is down, and then asks the next one. A limit of a few
// seconds around a dial would end each attempt before that, so one dead server would stop all connections.
// The resolver has limits of its own, which resolv.conf sets.
//
// Package net reports its lookups to the context of a dial. So the limits work through net/http, and through
// any dialer that hands its context on. For other dialers they are plain limits.
package lookup
