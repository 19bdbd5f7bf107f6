// Package lookup keeps a slow name or a dead process from holding up a caller.
//
// A process that does not answer delays a caller only briefly, if another one answers. A Round gives that to
// a caller that asks one process after the other. Among gives it to one that asks all at once. Dial does the
// same for the addresses of one name.
//
// The time limits of WithTimeout and AfterFunc stand still while a name is looked up. A resolver waits 5 s
// for each name server that is down, and then asks the next one. A limit of a few seconds around a dial would
// end each attempt before that, so one dead server would stop all connections. The resolver has limits of its
// own, which resolv.conf sets.
//
// Package net reports its lookups to the context of a dial. So the limits stand still for any dialer that
// hands on the values of its context. For other dialers they are plain limits.
//
// Package net/http hands on the values, but neither the deadline nor the end. So a limit ends a request, and
// its dial and its handshake go on. A transport needs Dial and a TLSHandshakeTimeout to end them.
package lookup
