package api

import "net/http"

// unwrapAdvice is for a program whose middleware hides the methods of the server's ResponseWriter.
const unwrapAdvice = "expected the method Unwrap at each http.ResponseWriter of its middleware: " +
	"add it to the program that serves this API"

// canFlush reports whether http.ResponseController finds a method to flush w. A trial would send the header,
// after which no error can be answered.
func canFlush(w http.ResponseWriter) bool {
	switch w := w.(type) {
	case pacedAnswer: // It only passes a flush on.
		return canFlush(w.ResponseWriter)
	case http.Flusher, interface{ FlushError() error }:
		return true
	case interface{ Unwrap() http.ResponseWriter }:
		return canFlush(w.Unwrap())
	default:
		return false
	}
}
