package api

import "net/http"

var errHalfDuplex = refusal(http.StatusServiceUnavailable, "busy", "the answers have no more room, and "+
	"this proxy takes none before the end of the body: send the unanswered messages in shorter streams")

// waitsHeader promises that the body begins only after the header of the answer. No proxy drops a byte then.
const waitsHeader = "Paxon-Waits"

// halfDuplex reports whether a request has passed a proxy that is built on net/http, such as Traefik. Such a
// proxy drops parts of the body once the answer has begun. It has at least two of three signs. HAProxy
// adds none of them, but its client or its configuration may add one.
func halfDuplex(r *http.Request) bool {
	has := func(name string) bool { return r.Header[name] != nil }
	c := connectionOf(r)
	capitals, encoding, host := c == nil || !c.lowerCase, has("Accept-Encoding"), has("X-Forwarded-Host")
	forwarded := host || has("X-Forwarded-For") || has("Forwarded") || has("Via")
	waits := has(waitsHeader) && !r.Close // nginx asks like this, and sends no more after an answer.
	return !waits && forwarded && (encoding && host || capitals && (encoding || host))
}
